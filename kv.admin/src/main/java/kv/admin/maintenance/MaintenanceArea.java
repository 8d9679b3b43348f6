package kv.admin.maintenance;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import kv.admin.cluster.Ids;
import kv.admin.cluster.Readings;
import kv.admin.cluster.Rights;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Download;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.spi.console.OwnMember;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.NoSpaceRecovery;
import kv.client.local.MemberCalls;
import kv.client.members.HashComparison;
import kv.client.safety.GraveAction;

/// The page `maintenance`. Immutable.
///
/// @param own the member that runs the console
public record MaintenanceArea(OwnMember own) {

    private static final List<String> LEVELS = List.of("debug", "info", "warning", "error");

    /// The state of the database.
    ///
    /// @param revision the newest revision
    /// @param logLevel the level of the member that runs this console
    record State(
            long revision, List<Space> members, List<String> alarms, Optional<String> logLevel) {
    }

    /// The space that a member uses.
    ///
    /// @param quotaBytes omitted before etcd 3.6
    /// @param quotaUsedBytes what counts for the quota: `usedBytes` with kvd, `bytes` with etcd
    record Space(String id, String name, Optional<Long> bytes, Optional<Long> usedBytes,
            Optional<Long> quotaBytes, Optional<Long> quotaUsedBytes) {
    }

    /// A comparison of hashes.
    ///
    /// @param result `equal`, `different` or `incomplete`
    record Hashes(long revision, String result, List<Hash> members) {
    }

    /// The hash of one member.
    ///
    /// @param refusal the reason if it returned none
    record Hash(String name, Optional<Long> hash, Optional<Long> compactRevision,
            Optional<String> refusal) {
    }

    /// What was done.
    record Done(String sentence) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("maintenance", "Maintenance",
                Call.read("maintenance", "Returns the space of each member, and the alarms.")
                        .returns(State.class, this::state),
                Call.change("maintenance/compact", "Removes the history before a revision.")
                        .needs("revision", Type.INTEGER, "The first revision to keep.")
                        .confirmedBy(MaintenanceArea::confirmCompaction)
                        .returns(Done.class, MaintenanceArea::compact),
                Call.change("maintenance/defragment", "Releases unused disk space of a member.")
                        .needs("id", Type.STRING, "The member's id in hexadecimal.")
                        .confirmedBy(MaintenanceArea::confirmDefragmentation)
                        .returns(Done.class, MaintenanceArea::defragment),
                Call.change("maintenance/reclaim", "Removes all history, defragments each member,"
                        + " and clears the alarm NOSPACE.")
                        .confirmedBy(visit -> Confirmation.of(GraveAction.RECLAIM.question()))
                        .returns(Done.class, MaintenanceArea::reclaim),
                Call.file("maintenance/snapshot", "Sends all data as a file for"
                        + " `kvd snapshot restore` or `etcdutl snapshot restore`.")
                        .returns(Download.class, SnapshotFile::download),
                Call.query("maintenance/hashes", "Compares the data of all members.")
                        .returns(Hashes.class, MaintenanceArea::hashes),
                Call.change("maintenance/disarm", "Clears all alarms.")
                        .confirmedBy(visit -> Confirmation.of(GraveAction.DISARM_ALARMS.question()))
                        .returns(Done.class, MaintenanceArea::disarm),
                Call.change("maintenance/log", "Changes the log level of the member that runs this"
                        + " console, until its next start.")
                        .needs("level", Type.STRING, "One of " + String.join(", ", LEVELS) + ".")
                        .returns(Done.class, this::logLevel));
    }

    private State state(Visit visit) {
        ClusterView view = Readings.view(visit);
        return new State(view.revision(), view.members().stream().map(MaintenanceArea::space)
                .toList(), view.alarms().stream().map(alarm -> alarm.kind() + " on "
                        + Ids.name(view, alarm.memberId())).toList(),
                own.logLevel().map(level -> level.name().toLowerCase(Locale.ROOT)));
    }

    private static Space space(MemberView member) {
        return new Space(member.hexId(), member.shownName(),
                member.status().map(StatusResponse::getDbSize),
                member.status().map(StatusResponse::getDbSizeInUse),
                member.status().map(StatusResponse::getDbSizeQuota).filter(quota -> quota > 0),
                member.quotaUsedBytes());
    }

    private static Confirmation confirmCompaction(Visit visit) {
        long revision = visit.values().number("revision", 0);
        return new Confirmation(
                GraveAction.COMPACT.question(revision), Long.toString(revision), List.of());
    }

    private static Done compact(Visit visit) {
        long revision = visit.values().number("revision", 0);
        visit.ask(KvService.class, KvService::compact,
                CompactionRequest.newBuilder().setRevision(revision).build());
        return new Done("The history begins at revision " + revision + " now.");
    }

    private static Confirmation confirmDefragmentation(Visit visit) {
        return Confirmation.of(GraveAction.DEFRAGMENT.question(
                Ids.member(Readings.view(visit), visit).shownName()));
    }

    private static Done defragment(Visit visit) {
        MemberView member = Ids.member(Readings.view(visit), visit);
        String url = member.clientUrls().stream().findFirst().orElseThrow(() ->
                new Refusal(409, member.shownName() + " has no client URL."));
        visit.member(url).ask(MaintenanceService.class, MaintenanceService::defragment,
                DefragmentRequest.getDefaultInstance());
        return new Done(member.shownName() + " has released its unused disk space.");
    }

    private static Done reclaim(Visit visit) {
        var steps = new StringJoiner(" ");
        var calls = new MemberCalls(visit.session(), List.of(), visit::call);
        new NoSpaceRecovery(visit.unlimitedCluster(), visit.session()::servicesOf,
                id -> NoSpaceRecovery.keptTombstoneBytes(calls, id))
                .run(Readings.view(visit), steps::add);
        return new Done(steps.toString());
    }

    private static Hashes hashes(Visit visit) {
        HashComparison compared = HashComparison.read(Readings.view(visit), visit::member);
        return new Hashes(compared.revision(),
                compared.result().name().toLowerCase(Locale.ROOT),
                compared.hashes().stream().map(MaintenanceArea::hash).toList());
    }

    private static Hash hash(HashComparison.MemberHash one) {
        boolean known = one.refusal().isEmpty();
        return new Hash(one.member().shownName(), Optional.of(one.hash()).filter(unused -> known),
                Optional.of(Math.max(1, one.compactRevision())).filter(unused -> known),
                one.refusal());
    }

    private static Done disarm(Visit visit) {
        // A view of the cluster would list no alarms if they cannot be read.
        for (AlarmMember alarm : visit.ask(MaintenanceService.class, MaintenanceService::alarm,
                AlarmRequest.getDefaultInstance()).getAlarmsList()) {
            visit.ask(MaintenanceService.class, MaintenanceService::alarm, AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarm(alarm.getAlarm()).build());
        }
        return new Done("All alarms are cleared.");
    }

    private Done logLevel(Visit visit) {
        Rights.requireRoot(visit);
        String level = visit.values().text("level");
        if (!LEVELS.contains(level)) {
            throw Refusal.invalid("level must be one of " + String.join(", ", LEVELS) + ".");
        }
        try {
            own.logLevel(System.Logger.Level.valueOf(level.toUpperCase(Locale.ROOT)));
        } catch (UnsupportedOperationException e) {
            throw new Refusal(501, "This console does not run on a member whose log it could"
                    + " change.");
        }
        return new Done("The log contains records of level " + level + " and above now.");
    }
}
