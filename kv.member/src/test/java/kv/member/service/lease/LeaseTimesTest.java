package kv.member.service.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.service.Headers;
import kv.member.service.ReadPool;
import kv.member.service.ServiceContext;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.Test;

class LeaseTimesTest {

    @Test
    void listsTheKeysOfALeaseOnAReadThread() {
        MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(),
                revision -> ResponseHeader.getDefaultInstance());
        LeaseLoop loop = new LeaseLoop(store.lessor(),
                new RenewalBatchResultsTest.FakeClockAndLog(),
                LeaseLoop.Timing.from(Clock.SYSTEM, 0), seconds -> { }, Wakeup.NONE);
        ArrayDeque<Runnable> readThreads = new ArrayDeque<>();
        ServiceContext context = new ServiceContext(null, CallerIdentifier.UNKNOWN, null,
                new ReadPool(readThreads::add), store::view, null,
                new Headers(1, 1, () -> RaftView.UNKNOWN));
        List<LeaseTimeToLiveResponse> responses = new ArrayList<>();
        new LeaseTimes(context, loop).timeToLive(ClientCall.unlimited(),
                LeaseTimeToLiveRequest.newBuilder().setID(7).setKeys(true).build(),
                responses::add, refusal -> {
                    throw refusal;
                });
        loop.doWork(Clock.SYSTEM.nowNs());
        assertEquals(0, responses.size());
        readThreads.remove().run();
        assertEquals(-1, responses.getFirst().getTTL());
    }
}
