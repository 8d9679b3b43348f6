package kv.admin.overview;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;

/// The JSON document at `/api/status`. Ids are hex strings, because numbers in browsers are exact
/// only up to 2^53. Counters are cumulative; the page computes rates. Unknown values are omitted.
///
/// @param view the state of the cluster
/// @param measured one scrape of the metrics
/// @param rates the requests per second in the last hour, every ten seconds, the oldest first
/// @param ownReads the number of reads by the console itself
/// @param atMs the time, on a clock that is only meaningful for differences
record StatusDocument(ClusterView view, Measurements measured, List<Double> rates, long ownReads,
        long atMs) {

    /// Names of values in the document, each with the metric that it shows.
    private static final Map<String, String> FIGURES = Map.of(
            "keys", "etcd_debugging_mvcc_keys_total",
            "leases", "kvd_leases",
            "watchers", "etcd_debugging_mvcc_watcher_total",
            "residentBytes", "process_resident_memory_bytes",
            "startSeconds", "process_start_time_seconds",
            "cpuSeconds", "process_cpu_seconds_total",
            "leaderChanges", "etcd_server_leader_changes_seen_total",
            "fsyncSeconds", "etcd_disk_wal_fsync_duration_seconds_sum",
            "fsyncs", "etcd_disk_wal_fsync_duration_seconds_count");

    JsonObject document() {
        var document = new JsonObject();
        document.addProperty("atMs", atMs);
        document.add("verdict", verdict());
        if (view.silence().isEmpty()) {
            document.add("cluster", cluster());
            document.add("members", members());
            document.add("alarms", alarms());
        }
        document.add("figures", figures());
        document.add("calls", calls());
        var recorded = new JsonArray();
        rates.forEach(recorded::add);
        document.add("rates", recorded);
        document.add("missing", missing());
        return document;
    }

    /// What the server does not report, such as an old etcd.
    private JsonArray missing() {
        var json = new JsonArray();
        if (view.member(view.answeringId()).flatMap(MemberView::status)
                .filter(status -> status.getDbSizeQuota() == 0).isPresent()) {
            json.add("its quota");
        }
        if (measured.scrape().isEmpty()) {
            json.add("metrics");
        } else if (measured.value(FIGURES.get("leases")).isEmpty()) {
            if (measured.value(Sample.DURATION + "_count").isEmpty()) {
                json.add("latencies");
            }
            json.add("the number of leases");
        }
        return json;
    }

    private JsonObject verdict() {
        Verdict verdict = Verdict.of(view);
        var json = new JsonObject();
        json.addProperty("level", verdict.level().name().toLowerCase(Locale.ROOT));
        json.addProperty("sentence", verdict.sentence());
        json.addProperty("advice", verdict.advice());
        var commands = new JsonArray();
        verdict.commands().forEach(commands::add);
        json.add("commands", commands);
        return json;
    }

    private JsonObject cluster() {
        var json = new JsonObject();
        json.addProperty("id", Long.toHexString(view.clusterId()));
        json.addProperty("answering", Long.toHexString(view.answeringId()));
        view.member(view.answeringId()).ifPresent(
                member -> json.addProperty("answeringName", member.shownName()));
        if (view.leaderId() != 0) {
            json.addProperty("leader", view.member(view.leaderId()).map(MemberView::shownName)
                    .orElse(Long.toHexString(view.leaderId())));
        }
        json.addProperty("term", view.term());
        json.addProperty("revision", view.revision());
        if (view.read().failure().isEmpty()) {
            json.addProperty("readMicros", view.read().micros());
        }
        return json;
    }

    private JsonArray members() {
        var json = new JsonArray();
        view.members().forEach(member -> json.add(member(member)));
        return json;
    }

    private JsonObject member(MemberView member) {
        var json = new JsonObject();
        json.addProperty("id", member.hexId());
        json.addProperty("name", member.name());
        json.addProperty("role", view.role(member));
        var urls = new JsonArray();
        member.clientUrls().forEach(urls::add);
        json.add("clientUrls", urls);
        member.silence().ifPresent(silence -> json.addProperty("silence", silence));
        member.status().ifPresent(status -> addStatus(status, json));
        addDistance(member, json);
        return json;
    }

    /// Adds how far a member is behind the leader's index, and the round-trip time to it.
    private void addDistance(MemberView member, JsonObject json) {
        view.lag(member).ifPresent(lag -> json.addProperty("lag", lag));
        if (measured.trips().containsKey(member.hexId())) {
            json.addProperty("trips", measured.trips().get(member.hexId()));
            json.addProperty("tripSeconds",
                    measured.tripSeconds().getOrDefault(member.hexId(), 0.0));
        }
    }

    private static void addStatus(StatusResponse status, JsonObject json) {
        json.addProperty("version", status.getVersion());
        json.addProperty("dbBytes", status.getDbSize());
        json.addProperty("dbUsedBytes", status.getDbSizeInUse());
        if (status.getDbSizeQuota() > 0) {
            json.addProperty("quotaBytes", status.getDbSizeQuota());
        }
        json.addProperty("raftIndex", status.getRaftIndex());
        json.addProperty("appliedIndex", status.getRaftAppliedIndex());
        var errors = new JsonArray();
        status.getErrorsList().forEach(errors::add);
        json.add("errors", errors);
    }

    private JsonArray alarms() {
        var json = new JsonArray();
        for (ClusterView.Alarm alarm : view.alarms()) {
            var entry = new JsonObject();
            entry.addProperty("kind", alarm.kind());
            entry.addProperty("member", view.member(alarm.memberId())
                    .map(MemberView::shownName).orElse(Long.toHexString(alarm.memberId())));
            json.add(entry);
        }
        return json;
    }

    private JsonObject figures() {
        var json = new JsonObject();
        FIGURES.forEach((name, series) -> {
            OptionalDouble value = measured.value(series);
            value.ifPresent(number -> json.addProperty(name, number));
        });
        return json;
    }

    private JsonObject calls() {
        var json = new JsonObject();
        measured.calls().forEach((method, count) -> json.addProperty(method,
                method.equals("Range") ? Math.max(0, count - ownReads) : count));
        return json;
    }
}
