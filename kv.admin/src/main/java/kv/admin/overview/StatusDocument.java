package kv.admin.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kv.admin.cluster.Ids;
import kv.admin.cluster.Links;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.advice.ClusterHealth;
import kv.client.advice.Evidence;
import kv.client.advice.MemberFindings;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.events.LostMembers;
import kv.client.metrics.Scrape;
import kv.client.safety.BackupStatus;

/// Creates the [Status] from what was read.
///
/// @param view the state of the cluster
/// @param measured one scrape of the metrics
/// @param others the metrics of the other members, by their ids
/// @param rates the requests per second in the last hour, every ten seconds, the oldest first
/// @param ownReads the number of reads by the console itself
/// @param atMs the time, on a clock that is only meaningful for differences
record StatusDocument(ClusterView view, Measurements measured, Map<Long, Scrape> others,
        List<Double> rates, long ownReads, long atMs) {

    /// Names of values in the document, each with the metric that it shows.
    private static final Map<String, String> FIGURES = Map.of(
            "keys", "etcd_debugging_mvcc_keys_total",
            "leases", "kvd_leases",
            "snapshotBytes", Scrape.SNAPSHOT_BYTES,
            "watchers", "etcd_debugging_mvcc_watcher_total",
            "residentBytes", "process_resident_memory_bytes",
            "startSeconds", "process_start_time_seconds",
            "cpuSeconds", "process_cpu_seconds_total",
            "leaderChanges", "etcd_server_leader_changes_seen_total",
            "fsyncSeconds", "etcd_disk_wal_fsync_duration_seconds_sum",
            "fsyncs", "etcd_disk_wal_fsync_duration_seconds_count");

    private record Note(String sentence, Topic topic) {
    }

    Status document(MemberFindings findings, LostMembers lost) {
        return new Status(atMs, verdict(findings), ifResponded(cluster()),
                ifResponded(view.members().stream().map(member -> member(member, lost)).toList()),
                ifResponded(view.alarms().stream().map(this::alarm).toList()),
                figures(), calls(), rates, missing(),
                findings.safety().backup().map(StatusDocument::backup),
                findings.safety().agreements().stream().map(Verdict::sentence).toList());
    }

    private <T> Optional<T> ifResponded(T part) {
        return view.silence().isEmpty() ? Optional.of(part) : Optional.empty();
    }

    /// What the server does not report, such as an old etcd.
    private List<String> missing() {
        List<String> missing = new ArrayList<>();
        if (view.member(view.answeringId()).flatMap(MemberView::status)
                .filter(status -> status.getDbSizeQuota() == 0).isPresent()) {
            missing.add("its quota");
        }
        if (measured.scrape().isEmpty()) {
            missing.add("metrics");
        } else if (measured.value(FIGURES.get("leases")).isEmpty()) {
            if (measured.value(Sample.DURATION + "_count").isEmpty()) {
                missing.add("latencies");
            }
            missing.add("the number of leases");
        }
        return missing;
    }

    private static Status.Backup backup(BackupStatus backup) {
        Optional<BackupStatus> stored = Optional.of(backup).filter(state -> state.revision() > 0);
        return new Status.Backup(backup.verdict().sentence(), stored.map(BackupStatus::revision),
                stored.flatMap(BackupStatus::age).map(Duration::toMillis));
    }

    private Status.Summary verdict(MemberFindings findings) {
        Map<Long, Scrape> metrics = new HashMap<>(others);
        measured.memberId().ifPresent(id -> metrics.put(id, measured.scrape()));
        ClusterHealth health = ClusterHealth.of(new Evidence(
                view, metrics, Optional.empty(), Instant.now(), findings, Optional.empty()));
        Verdict verdict = health.verdict();
        List<Note> notes = new ArrayList<>();
        health.further().forEach(one -> notes.add(new Note(one.sentence(), one.topic())));
        health.warnings().forEach(one -> notes.add(new Note(one.sentence(), one.topic())));
        health.unchecked().ifPresent(sentence -> notes.add(new Note(sentence, Topic.HEALTH)));
        return new Status.Summary(verdict.level().name().toLowerCase(Locale.ROOT),
                verdict.sentence(), verdict.advice(), verdict.commands(), Links.of(verdict.topic()),
                notes.stream().map(Note::sentence).toList(),
                notes.stream().map(note -> Links.of(note.topic())).toList());
    }

    private Status.Cluster cluster() {
        return new Status.Cluster(Long.toHexString(view.clusterId()),
                Long.toHexString(view.answeringId()),
                view.member(view.answeringId()).map(MemberView::shownName),
                Optional.of(view.leaderId()).filter(id -> id != 0).map(id -> Ids.name(view, id)),
                view.term(), view.revision(),
                Optional.of(view.read().micros()).filter(unused -> view.read().failure().isEmpty()),
                view.read().failure());
    }

    private Status.Member member(MemberView member, LostMembers lost) {
        Optional<Double> trips = Optional.ofNullable(measured.trips().get(member.hexId()))
                .filter(unused -> member.silence().isEmpty());
        return new Status.Member(member.hexId(), member.name(), view.role(member),
                member.clientUrls(), member.silence(), report(member),
                view.lag(member).stream().boxed().findFirst(), trips,
                trips.map(unused -> measured.tripSeconds().getOrDefault(member.hexId(), 0.0)),
                calls(member),
                Optional.ofNullable(lost.downSince().get(member.id())).map(Instant::toString));
    }

    private Optional<Map<String, Double>> calls(MemberView member) {
        return measured.memberId().equals(Optional.of(member.id())) ? Optional.of(calls())
                : Optional.ofNullable(others.get(member.id()))
                        .map(scrape -> new Measurements(scrape).calls());
    }

    private Optional<Scrape> scrape(MemberView member) {
        return measured.memberId().equals(Optional.of(member.id())) ? Optional.of(measured.scrape())
                : Optional.ofNullable(others.get(member.id()));
    }

    private Status.Report report(MemberView member) {
        Optional<StatusResponse> status = member.status();
        return new Status.Report(status.map(StatusResponse::getVersion),
                scrape(member).filter(scrape -> status.isPresent()).flatMap(Scrape::release),
                status.map(StatusResponse::getDbSize), status.map(StatusResponse::getDbSizeInUse),
                status.map(StatusResponse::getDbSizeQuota).filter(quota -> quota > 0),
                member.quotaUsedBytes(), status.map(StatusResponse::getRaftIndex),
                status.map(StatusResponse::getRaftAppliedIndex),
                status.map(known -> List.copyOf(known.getErrorsList())));
    }

    private Status.Alarm alarm(ClusterView.Alarm alarm) {
        return new Status.Alarm(alarm.kind(), Ids.name(view, alarm.memberId()));
    }

    private Map<String, Double> figures() {
        Map<String, Double> figures = new TreeMap<>();
        FIGURES.forEach((name, series) -> measured.value(series).stream()
                .filter(Double::isFinite).forEach(number -> figures.put(name, number)));
        return figures;
    }

    private Map<String, Double> calls() {
        Map<String, Double> calls = new TreeMap<>(measured.calls());
        calls.computeIfPresent("Range", (key, count) -> Math.max(0, count - ownReads));
        return calls;
    }
}
