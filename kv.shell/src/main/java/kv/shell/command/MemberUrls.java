package kv.shell.command;

import java.util.List;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.service.ClusterService;

/// Determines the endpoints for commands that call each endpoint separately.
final class MemberUrls {

    private MemberUrls() {
    }

    /// Returns the endpoints of the command line, or with `--cluster` the client URLs of all
    /// members.
    static List<String> of(Kvsh kvsh, boolean cluster) {
        if (!cluster) {
            return kvsh.endpoints();
        }
        MemberListResponse answer = kvsh.connection().call(
                ClusterService.class, (service, call, reply) ->
                        service.memberList(call, MemberListRequest.getDefaultInstance(), reply));
        return answer.getMembersList().stream()
                .flatMap(member -> kvsh.connection().callable(member.getClientURLsList()).stream())
                .toList();
    }
}
