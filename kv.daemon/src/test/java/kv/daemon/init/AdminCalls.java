package kv.daemon.init;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;
import kv.member.config.PluginConfig;
import kv.server.plugin.PluginCatalog;

/// Makes the calls of the few `kvsh` commands that `kvd init` prints, without a new process.
record AdminCalls(Caller caller) {

    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    /// The id of the cluster and the value of `key`, as each member of the folder reads them.
    static Set<String> readAtAll(Path root) throws IOException {
        var cluster = ClusterDescription.read(root.resolve("cluster.json"));
        Set<String> results = new TreeSet<>();
        for (MemberEntry member : cluster.members()) {
            try (var session = probe(root).connect(List.of(member.url(cluster.clientPort())))) {
                RangeResponse read = callerOf(session).ask(KvService.class, KvService::range,
                        RangeRequest.newBuilder().setKey(KEY).build());
                results.add(read.getHeader().getClusterId() + " "
                        + read.getKvs(0).getValue().toStringUtf8());
            }
        }
        return results;
    }

    private static ClusterProbe probe(Path root) {
        return new ClusterProbe(
                PluginCatalog.inspect(PluginConfig.ofVariables(Map.of())).client(), root, 0);
    }

    private static Caller callerOf(ClientSession session) {
        return new Caller(session.services(), () -> ClientCall.within(Duration.ofSeconds(10)));
    }

    static void run(Path root, List<String> words) throws IOException {
        var cluster = ClusterDescription.read(root.resolve("cluster.json"));
        boolean hasEndpoints = words.getFirst().equals("--endpoints");
        String endpoints = hasEndpoints ? words.get(1) : cluster.endpoints();
        try (ClientSession session = probe(root).connect(List.of(endpoints.split(",")))) {
            if (words.getFirst().equals("limit")) {
                setLimit(session, cluster, words.get(3), words.getLast());
                return;
            }
            new AdminCalls(callerOf(session))
                    .call(words.subList(hasEndpoints ? 2 : 0, words.size()));
        }
    }

    private static void setLimit(
            ClientSession session, ClusterDescription cluster, String user, String requests) {
        for (MemberEntry member : cluster.members()) {
            session.post(member.url(cluster.clientPort()), "/kvd/set-limit",
                    "{\"user\":\"%s\",\"requests_per_second\":%s}".formatted(user, requests),
                    ClientCall.within(Duration.ofSeconds(10)));
        }
    }

    private void call(List<String> words) {
        String last = words.getLast();
        switch (words.get(0) + " " + words.get(1)) {
            case "user get" -> caller.ask(AuthService.class, AuthService::userGet,
                    AuthUserGetRequest.newBuilder().setName(last).build());
            case "user add" -> caller.ask(AuthService.class, AuthService::userAdd,
                    AuthUserAddRequest.newBuilder().setName(last).setPassword("first").build());
            case "user delete" -> caller.ask(AuthService.class, AuthService::userDelete,
                    AuthUserDeleteRequest.newBuilder().setName(last).build());
            case "user passwd" -> caller.ask(AuthService.class, AuthService::userChangePassword,
                    AuthUserChangePasswordRequest.newBuilder().setName(last).setPassword("second")
                            .build());
            case "put key" -> caller.ask(KvService.class, KvService::put, PutRequest.newBuilder()
                    .setKey(KEY).setValue(ByteString.copyFromUtf8(last)).build());
            case "auth enable" -> enableAuth();
            case "member remove" -> removeIfListed(id(last));
            case "member update" -> caller.ask(ClusterService.class, ClusterService::memberUpdate,
                    MemberUpdateRequest.newBuilder().setID(id(words.get(2))).addPeerURLs(last)
                            .build());
            default -> throw new AssertionError("unknown command " + words);
        }
    }

    private void removeIfListed(long id) {
        if (id != 0) {
            caller.ask(ClusterService.class, ClusterService::memberRemove,
                    MemberRemoveRequest.newBuilder().setID(id).build());
        }
    }

    private void enableAuth() {
        caller.ask(AuthService.class, AuthService::userGrantRole,
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        caller.ask(AuthService.class, AuthService::authEnable,
                AuthEnableRequest.getDefaultInstance());
    }

    /// @return 0, which no member has, if the member is unknown
    private long id(String nameOrId) {
        for (Member member : caller.ask(ClusterService.class, ClusterService::memberList,
                MemberListRequest.getDefaultInstance()).getMembersList()) {
            if (List.of(member.getName(), Long.toHexString(member.getID())).contains(nameOrId)) {
                return member.getID();
            }
        }
        return 0;
    }
}
