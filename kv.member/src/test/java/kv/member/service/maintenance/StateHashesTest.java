package kv.member.service.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.CallerIdentifier;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.consensus.RaftView;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.CommandMeter;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import kv.member.loop.Stopwatch;
import kv.member.loop.Wakeup;
import kv.member.service.Headers;
import kv.member.service.ReadPool;
import kv.member.service.ServiceContext;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.Test;

class StateHashesTest {

    private static final int MAX_PENDING = 16;

    private final MetricRegistry metrics = MetricRegistry.none();
    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final ApplyLoop apply = new ApplyLoop(new ApplyLoop.Parts(store,
            new Cluster(store.view().tables(), new LearnerLimit(1)),
            new Alarms(store.view().tables()),
            new SimpleTokens(Long.MAX_VALUE, Clock.SYSTEM, new Random(1), 0),
            new ProposalRegistry(new WriteAdmission(1)),
            new CommandMeter(metrics, new RequestMeters(Clock.SYSTEM, new KeyCounts(metrics),
                    new SlowRequests(metrics, Long.MAX_VALUE)))),
            event -> { }, Wakeup.NONE, Wakeup.NONE);
    private final ArrayDeque<Runnable> readThreads = new ArrayDeque<>();
    private final Stopwatch times = new Stopwatch(Clock.SYSTEM,
            metrics.histogram("times", "", Map.of(), new double[] {1}));
    private final StateHashes hashes =
            new StateHashes(new ServiceContext(null, CallerIdentifier.UNKNOWN,
                    null, new ReadPool(readThreads::add), store::view, null,
                    new Headers(1, 1, () -> RaftView.UNKNOWN)), apply, store, times, times);
    private final List<HashKVResponse> responses = new ArrayList<>();
    private final List<Optional<ErrorCode>> refusals = new ArrayList<>();

    private void request() {
        request(ClientCall.unlimited());
    }

    private void request(ClientCall call) {
        hashes.hashKv(call, HashKVRequest.getDefaultInstance(), new Reply<>() {
            @Override
            public void complete(HashKVResponse response) {
                responses.add(response);
            }

            @Override
            public void fail(KvException refusal) {
                refusals.add(refusal.code());
            }
        });
    }

    @Test
    void keepsABoundedNumberOfSnapshotsOpen() {
        for (int i = 0; i <= MAX_PENDING; i++) {
            request();
        }
        assertEquals(List.of(Optional.of(ErrorCode.TOO_MANY_REQUESTS)), refusals);
        apply.doWork(0);
        while (store.committer().doWork(() -> 0) > 0) {
            readThreads.forEach(Runnable::run);
            readThreads.clear();
        }
        readThreads.forEach(Runnable::run);
        assertEquals(MAX_PENDING, responses.size());
        request();
        assertEquals(1, refusals.size());
    }

    @Test
    void computesNoHashForClientsThatHaveLeft() {
        for (int i = 0; i < MAX_PENDING; i++) {
            ClientCall call = ClientCall.unlimited();
            request(call);
            call.cancel();
        }
        apply.doWork(0);
        while (store.committer().doWork(() -> 0) > 0 || !readThreads.isEmpty()) {
            readThreads.forEach(Runnable::run);
            readThreads.clear();
        }
        request();

        assertEquals(Collections.nCopies(MAX_PENDING, Optional.of(ErrorCode.CANCELED)), refusals);
    }
}
