package kv.member.cluster.peer;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerVersion;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Requests information about the cluster and its members from their peer ports. Any thread; does
/// not block.
public final class RemoteCluster {

    private static final Gson GSON = new Gson();
    /// A field in the response of `/version` on the peer port that only kvd members add.
    public static final String KVD = "kvd";
    /// The field of that response in which they announce [ReportedProgram#LEVEL].
    public static final String KVD_LEVEL = "kvdLevel";
    /// The fields of that response with the numbers of [ReportedProgram#dataMemory()].
    public static final String KVD_DATA_LIMIT = "kvdDataLimit";
    /// See [#KVD_DATA_LIMIT].
    public static final String KVD_DATA_NEEDED = "kvdDataNeeded";
    /// See [#KVD_DATA_LIMIT]. Releases up to 0.8.0 lack this field.
    public static final String KVD_DATA_BORROWED = "kvdDataBorrowed";
    /// The fields of that response with the two numbers of [ReportedProgram#quota()].
    public static final String KVD_QUOTA = "kvdQuota";
    /// See [#KVD_QUOTA].
    public static final String KVD_QUOTA_USED = "kvdQuotaUsed";
    /// Follows the names [#KVD_DATA_LIMIT] and [#KVD_QUOTA] at a member without a vote. This hides
    /// both limits from releases up to 0.8.0, which would refuse writes because of them.
    public static final String LEARNER_SUFFIX = "OfLearner";
    /// The field of that response with [ReportedProgram#releasedRevision()].
    public static final String KVD_RELEASED_REVISION = "kvdReleasedRevision";

    /// The field of that response with [ReportedProgram#needsHashes()], which is true without it.
    public static final String KVD_NEEDS_HASHES = "kvdNeedsHashes";

    /// The field of that response that is true while a learner is going to have itself promoted.
    public static final String KVD_JOINS = "kvdJoins";
    /// The field of that response that is present if [ReportedProgram#writesBackup()] is true.
    public static final String KVD_WRITES_BACKUP = "kvdWritesBackup";
    private static final int OK = 200;

    private final Network network;
    private final long timeoutMs;

    /// @param timeoutMs time limit for each request
    public RemoteCluster(Network network, long timeoutMs) {
        this.network = network;
        this.timeoutMs = timeoutMs;
    }

    /// The cluster as described by one of its members.
    ///
    /// @param id the cluster's id
    /// @param members all members, by ascending id
    public record Described(long id, List<MemberRow> members) {
    }

    /// Requests the description of the cluster from these URLs, until one responds.
    public CompletableFuture<Optional<Described>> describe(List<URI> urls) {
        return first(urls, "/members", RemoteCluster::described);
    }

    /// Requests the program of the member at these URLs.
    public CompletableFuture<Optional<ReportedProgram>> program(List<URI> urls) {
        return first(urls, "/version", answer -> program(answer.text()));
    }

    /// Reads the response of `/version`.
    static Optional<ReportedProgram> program(String response) {
        try {
            JsonObject json = GSON.fromJson(response, JsonObject.class);
            if (json == null || !json.has("etcdserver")) {
                return Optional.empty();
            }
            OptionalInt level = json.has(KVD)
                    ? OptionalInt.of(json.has(KVD_LEVEL) ? json.get(KVD_LEVEL).getAsInt() : 0)
                    : OptionalInt.empty();
            OptionalLong released = json.has(KVD_RELEASED_REVISION)
                    ? OptionalLong.of(json.get(KVD_RELEASED_REVISION).getAsLong())
                    : OptionalLong.empty();
            long borrowedBytes =
                    json.has(KVD_DATA_BORROWED) ? json.get(KVD_DATA_BORROWED).getAsLong() : 0;
            return EtcdRelease.parse(json.get("etcdserver").getAsString())
                    .map(release -> new ReportedProgram(release, level,
                            room(json, KVD_DATA_LIMIT, KVD_DATA_NEEDED)
                                    .map(room -> room.withBorrowedBytes(borrowedBytes)),
                            room(json, KVD_QUOTA, KVD_QUOTA_USED), released,
                            !json.has(KVD_NEEDS_HASHES)
                                    || json.get(KVD_NEEDS_HASHES).getAsBoolean(),
                            LeaderPreference.of(json), json.has(KVD_WRITES_BACKUP)));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }

    private static Optional<ReportedProgram.Capacity> room(JsonObject json, String limit,
            String needed) {
        String limitField = json.has(limit) ? limit : limit + LEARNER_SUFFIX;
        return json.has(limitField) && json.has(needed)
                ? Optional.of(new ReportedProgram.Capacity(json.get(limitField).getAsLong(),
                        json.get(needed).getAsLong()))
                : Optional.empty();
    }

    /// Asks the member at these URLs for [#KVD_JOINS]; false if it does not respond.
    public CompletableFuture<Boolean> joins(List<URI> urls) {
        return first(urls, "/version", answer -> Optional.of(answer.text()))
                .thenApply(text -> text.orElse("").contains("\"" + KVD_JOINS + "\":true"));
    }

    /// Requests the cluster version from the member at these URLs.
    public CompletableFuture<Optional<PeerVersion>> clusterVersion(List<URI> urls) {
        return first(urls, "/version", answer -> document(answer, "etcdcluster"));
    }

    /// The leader's response to a request to promote a learner.
    public sealed interface PromotionAnswer {
    }

    /// The learner is a voter now.
    ///
    /// @param members all members after the change
    public record Promoted(List<MemberRow> members) implements PromotionAnswer {
    }

    /// The promotion failed.
    ///
    /// @param status HTTP status of the response; 0 if there was no response
    /// @param text the error text
    public record Refused(int status, String text) implements PromotionAnswer {
    }

    /// Forwards a request to promote a learner to the leader.
    ///
    /// @param token the caller's token, which an etcd leader checks
    public CompletableFuture<PromotionAnswer> promote(
            List<URI> leader, long id, Optional<String> token) {
        Map<String, String> headers =
                token.map(text -> Map.of("Authorization", text)).orElse(Map.of());
        return network.askAny(leader, url -> new PeerRequest("POST", url,
                        "/members/promote/" + Long.toUnsignedString(id), headers, new byte[0],
                        timeoutMs))
                .handle((answer, failure) -> failure == null
                        ? promotion(answer) : new Refused(0, String.valueOf(failure)));
    }

    private static PromotionAnswer promotion(PeerAnswer answer) {
        Optional<List<MemberRow>> members =
                answer.status() == OK ? members(answer) : Optional.empty();
        return members.<PromotionAnswer>map(Promoted::new)
                .orElseGet(() -> new Refused(answer.status(), answer.text()));
    }

    private <T> CompletableFuture<Optional<T>> first(
            List<URI> urls, String path, Function<PeerAnswer, Optional<T>> read) {
        if (urls.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return network.ask(PeerRequest.get(urls.getFirst(), path, timeoutMs))
                .handle((answer, failure) -> failure == null && answer.status() == OK
                        ? read.apply(answer) : Optional.<T>empty())
                .thenCompose(result -> result.isPresent()
                        ? CompletableFuture.completedFuture(result)
                        : first(urls.subList(1, urls.size()), path, read));
    }

    private static Optional<PeerVersion> document(PeerAnswer answer, String name) {
        try {
            JsonObject json = GSON.fromJson(answer.text(), JsonObject.class);
            return json == null || !json.has(name)
                    ? Optional.empty() : PeerVersion.parse(json.get(name).getAsString());
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }

    private static Optional<Described> described(PeerAnswer answer) {
        Optional<Long> id = answer.header(PeerIdentity.CLUSTER_ID)
                .filter(hex -> hex.matches("[0-9a-f]{1,16}"))
                .map(hex -> Long.parseUnsignedLong(hex, 16));
        return id.isEmpty() ? Optional.empty()
                : members(answer).map(members -> new Described(id.get(), members));
    }

    private static Optional<List<MemberRow>> members(PeerAnswer answer) {
        try {
            JsonArray json = GSON.fromJson(answer.text(), JsonArray.class);
            if (json == null || json.isEmpty()) {
                return Optional.empty();
            }
            List<MemberRow> members = new ArrayList<>();
            for (JsonElement member : json) {
                members.add(MemberRow.decode(
                        member.toString().getBytes(StandardCharsets.UTF_8)));
            }
            members.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
            return Optional.of(List.copyOf(members));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }
}
