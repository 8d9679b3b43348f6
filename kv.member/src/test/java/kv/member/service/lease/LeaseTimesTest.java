package kv.member.service.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.member.call.CallerIdentifier;
import kv.member.call.DataWithholding;
import kv.member.consensus.RaftView;
import kv.member.service.Headers;
import kv.member.service.ReadPool;
import kv.member.service.ServiceContext;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.lease.Lessor;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Lease 7 has three keys.
class LeaseTimesTest {

    private static final LeaseTimeToLiveRequest REQUEST =
            LeaseTimeToLiveRequest.newBuilder().setID(7).setKeys(true).build();

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final Lessor lessor = store.lessor();
    private final ArrayDeque<Runnable> readThreads = new ArrayDeque<>();
    private final ArrayDeque<Runnable> betweenEntries = new ArrayDeque<>();
    private final List<LeaseTimeToLiveResponse> responses = new ArrayList<>();
    private final List<KvException> refusals = new ArrayList<>();
    private boolean withholdsData;
    private final LeaseTimes times = new LeaseTimes(
            new ServiceContext(null, CallerIdentifier.UNKNOWN, null, new ReadPool(readThreads::add),
                    store::view, null, new Headers(1, 1, () -> RaftView.UNKNOWN)),
            null, betweenEntries::add, () -> withholdsData);

    @BeforeEach
    void grant() {
        lessor.grant(7, 60);
        for (byte key = 1; key <= 3; key++) {
            lessor.move(new byte[] {key}, 0, 7);
        }
    }

    private void ask() {
        times.listKeys(ClientCall.unlimited(), REQUEST,
                LeaseTimeToLiveResponse.newBuilder().setTTL(59).setGrantedTTL(60).build(),
                responses::add, refusals::add);
    }

    private static void runAll(ArrayDeque<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /// Revokes the lease, and lets the read threads run after each deleted key.
    private void revoke(Runnable afterEachKey) {
        lessor.drainKeys(7, key -> {
            lessor.move(key, 7, 0);
            afterEachKey.run();
            runAll(readThreads);
        });
        lessor.remove(lessor.require(7));
    }

    @Test
    void aListThatBeginsBeforeARevocationHasAllKeysAndIsMadeOnAReadThread() {
        ask();
        runAll(betweenEntries);
        assertEquals(List.of(), responses);
        revoke(() -> { });

        assertEquals(3, responses.getFirst().getKeysCount());
    }

    @Test
    void aListThatBeginsDuringARevocationReportsThatTheLeaseIsGone() {
        revoke(this::ask);
        runAll(betweenEntries);
        runAll(readThreads);

        assertEquals(List.of(-1L, -1L, -1L),
                responses.stream().map(LeaseTimeToLiveResponse::getTTL).toList());
    }

    @Test
    void aContradictedMemberListsNoKeysForOtherMembers() {
        withholdsData = true;
        ask();

        assertTrue(DataWithholding.isRefusal(refusals.getFirst()));
    }

    @Test
    void aMemberThatLoadsASnapshotRefusesTheList() {
        lessor.releaseKeys();
        ask();
        runAll(betweenEntries);

        assertEquals(StatusCode.UNAVAILABLE, refusals.getFirst().status());
    }
}
