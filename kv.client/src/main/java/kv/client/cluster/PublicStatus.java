package kv.client.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.spi.client.ClientSession;
import kv.client.metrics.Scrape;

/// Probes a member that must not get the user's login, through the pages that need none. The caller
/// blocks. Thread-safe.
///
/// @param url the member's client URL
record PublicStatus(ClientSession session, String url) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /// A linearizable read. The alarms are known from another member.
    private static final String READ = "/health?exclude=NOSPACE&exclude=CORRUPT";

    /// Returns what the pages tell; empty if the member lacks them.
    Optional<MemberProbe> probe() {
        try {
            StatusResponse status = status();
            return Optional.of(new MemberProbe(Optional.of(status), Optional.empty(),
                    status.getIsLearner() ? Optional.empty() : readFailure()));
        } catch (KvException failure) {
            return Optional.of(failure).filter(down -> down.status() == StatusCode.UNAVAILABLE)
                    .map(down -> new MemberProbe(
                            Optional.empty(), Optional.empty(), Optional.of(down)));
        } catch (RuntimeException otherFormat) { // Gson has many kinds
            return Optional.empty();
        }
    }

    private StatusResponse status() {
        Scrape metrics = Scrape.of(session.page(url, "/metrics", TIMEOUT));
        JsonObject raft = JsonParser.parseString(session.page(url, "/debug/vars", TIMEOUT))
                .getAsJsonObject().getAsJsonObject("raft.status");
        return StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setMemberId(id(raft, "id"))
                        .setRaftTerm(raft.get("term").getAsLong())
                        .setRevision(number(metrics, "etcd_debugging_mvcc_current_revision")))
                .setLeader(id(raft, "lead"))
                .setRaftTerm(raft.get("term").getAsLong())
                .setRaftIndex(raft.get("commit").getAsLong())
                .setRaftAppliedIndex(raft.get("applied").getAsLong())
                .setVersion(metrics.by("server_version", "etcd_server_version", labels -> true)
                        .keySet().iterator().next())
                .setIsLearner(number(metrics, "etcd_server_is_learner") == 1)
                .setDbSize(number(metrics, "etcd_mvcc_db_total_size_in_bytes"))
                .setDbSizeInUse(number(metrics, "etcd_mvcc_db_total_size_in_use_in_bytes"))
                .setDbSizeQuota(number(metrics, "etcd_server_quota_backend_bytes")).build();
    }

    private Optional<KvException> readFailure() {
        try {
            session.page(url, READ, TIMEOUT);
            return Optional.empty();
        } catch (KvException failure) {
            return Optional.of(failure);
        }
    }

    private static long id(JsonObject raft, String name) {
        return Long.parseUnsignedLong(raft.get(name).getAsString(), 16);
    }

    private static long number(Scrape metrics, String name) {
        return (long) metrics.value(name).orElse(0);
    }
}
