package kv.simulation.cluster;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.Member;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.Version;
import kv.member.upkeep.ChecksumPages;
import kv.member.upkeep.LiveKeysPage;
import kv.server.http.LeaseHandler;
import kv.server.http.MembersText;
import kv.server.http.PromoteHandler;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Responds to the HTTP requests that other members send to a member's peer port.
final class PeerRequestHandler {

    private final Member member;
    private final String clusterId;
    private final List<HttpHandler> handlers;

    PeerRequestHandler(Member member) {
        this.member = member;
        clusterId = Long.toHexString(member.state().recoveredLog().clusterId());
        handlers = List.of(new LeaseHandler(member.services().leaseRouting()),
                new PromoteHandler(clusterId, (call, id) ->
                        member.services().promotion().promote(call, id, Optional.empty())));
    }

    CompletableFuture<PeerAnswer> answer(PeerRequest request) {
        Asked asked = new Asked(request, new CompletableFuture<>());
        switch (request.path()) {
            case "/version" -> asked.respond(200, Map.of(), text("{\"etcdserver\":\""
                    + Version.ETCD + "\",\"etcdcluster\":\""
                    + member.state().cluster().membership().version()
                    + "\",\"" + RemoteCluster.KVD + "\":\"simulated\",\""
                    + RemoteCluster.KVD_NEEDS_HASHES + "\":" + member.needsHashes() + ",\""
                    + RemoteCluster.KVD_LEVEL + "\":" + ReportedProgram.LEVEL
                    + (member.writesBackup()
                            ? ",\"" + RemoteCluster.KVD_WRITES_BACKUP + "\":true" : "")
                    + member.services().leadership().priorities().local().jsonFields() + "}"));
            case "/members" -> asked.respond(200, Map.of(PeerIdentity.CLUSTER_ID, clusterId),
                    text(MembersText.of(member.state().cluster().membership().members())));
            case ChecksumPages.DIGESTS_PATH -> asked.respond(200, Map.of(), text(member.digests()));
            case LiveKeysPage.PATH ->
                    asked.respond(200, Map.of(), text(member.keyComparison().page()));
            case ChecksumPages.HASHES_PATH -> asked.respond(200, Map.of(),
                    text(ChecksumPages.hashesText(
                            member.state().store().committer().hashes().newestFirst())));
            default -> handlers.stream()
                    .filter(handler -> handler.prefixes().stream()
                            .anyMatch(request.path()::startsWith))
                    .findFirst().ifPresent(handler -> handler.handle(asked));
        }
        return asked.answer();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// A request that was received and is being processed.
    private record Asked(PeerRequest request, CompletableFuture<PeerAnswer> answer)
            implements HttpExchange {

        @Override
        public String method() {
            return request.method();
        }

        @Override
        public String path() {
            return request.path();
        }

        @Override
        public Map<String, List<String>> query() {
            return Map.of();
        }

        @Override
        public Optional<String> header(String name) {
            return Optional.empty();
        }

        @Override
        public byte[] body() {
            return request.body();
        }

        @Override
        public String peer() {
            return "simulated";
        }

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void respond(int status, Map<String, String> headers, byte[] body) {
            answer.complete(PeerAnswer.of(status, headers, body));
        }

        @Override
        public HttpBody stream(int status, Map<String, String> headers) {
            throw new AssertionError("members do not request streams from each other");
        }

        @Override
        public void onClose(Runnable action) {
            // ignored: requests are never cancelled
        }
    }
}
