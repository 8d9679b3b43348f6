package kv.client.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.Services;
import kv.client.call.Caller;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.members.HashComparison.MemberHash;
import kv.client.members.HashComparison.Result;
import org.junit.jupiter.api.Test;

class HashComparisonTest {

    private static final MemberView MEMBER = new MemberView(
            1, "m1", false, List.of(), Optional.empty(), Optional.empty());

    private static MemberHash hash(long hash, long compactRevision) {
        return new MemberHash(MEMBER, hash, compactRevision, Optional.empty());
    }

    private static void assertResult(Result expected, MemberHash... hashes) {
        assertEquals(expected, new HashComparison(9, List.of(hashes)).result());
    }

    @Test
    void comparesHashesWithTheSameHistory() {
        assertResult(Result.EQUAL, hash(5, 1), hash(5, 1));
        assertResult(Result.DIFFERENT, hash(5, 1), hash(5, 1), hash(6, 1));
        assertResult(Result.INCOMPLETE, hash(5, 1), hash(6, 2));
        assertResult(Result.INCOMPLETE, hash(5, 1),
                new MemberHash(MEMBER, 0, 0, Optional.of("connection refused")));
    }

    @Test
    void comparesARevisionThatAllMembersHave() {
        var behind = new MemberView(2, "b", false, List.of("b"), Optional.of(StatusResponse
                .newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(7)).build()),
                Optional.empty());
        var view = new ClusterView(Optional.empty(), 1, 1, 1, 1, 9, List.of(behind), List.of(),
                new ClusterView.Read(Optional.empty(), 1));
        assertEquals(7, HashComparison.read(
                view, unused -> new Caller(Services.none(), ClientCall::unlimited)).revision());
    }
}
