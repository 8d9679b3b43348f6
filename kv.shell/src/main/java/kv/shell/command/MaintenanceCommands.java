package kv.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.text.EtcdReleases;
import kv.api.text.GoDuration;
import kv.client.file.PrivateFile;
import kv.client.file.SnapshotFile;
import kv.client.run.HealthyEndpoint;
import kv.client.run.RunScript;
import kv.client.safety.BackupStatus;
import kv.client.safety.GraveAction;
import kv.shell.render.Advice;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The maintenance commands: `defrag`, `alarm`, `snapshot` and `version`.
final class MaintenanceCommands {

    private MaintenanceCommands() {
    }

    /// The command `defrag`, which releases unused disk space on each endpoint.
    @Command(name = "defrag", description = "Releases unused disk space on each endpoint.")
    static final class Defrag implements Callable<Integer> {

        private final Kvsh kvsh;

        @Option(names = "--cluster", description = "on all members of the cluster")
        private boolean cluster;

        @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP)
        private boolean meant;

        Defrag(Kvsh kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            List<String> endpoints = MemberUrls.of(kvsh, cluster);
            kvsh.confirm(meant, GraveAction.DEFRAGMENT, String.join(", ", endpoints));
            int failures = 0;
            for (String endpoint : endpoints) {
                failures += defragment(endpoint) ? 0 : 1;
            }
            return failures == 0 ? 0 : ExitCode.ERROR.number();
        }

        private boolean defragment(String endpoint) {
            long start = System.nanoTime();
            try {
                kvsh.connection().<MaintenanceService, DefragmentResponse>longCallAt(
                        endpoint, MaintenanceService.class,
                        (service, call, reply) -> service.defragment(
                                call, DefragmentRequest.getDefaultInstance(), reply));
                kvsh.streams().out().println("Finished defragmenting etcd member[" + endpoint
                        + "]. took " + GoDuration.inOneUnit(System.nanoTime() - start));
                return true;
            } catch (KvException e) {
                kvsh.streams().err().println("Failed to defragment etcd member[" + endpoint
                        + "]. took " + GoDuration.inOneUnit(System.nanoTime() - start) + ". ("
                        + e.getMessage() + ")");
                Advice.afterTimeout(e.getMessage()).ifPresent(kvsh.err()::println);
                return false;
            }
        }
    }

    /// The command `alarm list | disarm`, which shows and ends alarms.
    @Command(name = "alarm", description = "Manages alarms: NOSPACE and CORRUPT.",
            synopsisSubcommandLabel = "COMMAND")
    static final class Alarm {

        private final Kvsh kvsh;

        Alarm(Kvsh kvsh) {
            this.kvsh = kvsh;
        }

        @Command(name = "list", description = "Lists the active alarms.")
        int list() {
            kvsh.format().alarms(call(AlarmRequest.newBuilder()
                    .setAction(AlarmAction.GET)
                    .build()));
            return 0;
        }

        @Command(name = "disarm", description = "Clears all alarms.")
        int disarm(@Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP)
                boolean meant) {
            AlarmResponse set = call(AlarmRequest.newBuilder().setAction(AlarmAction.GET).build());
            if (set.getAlarmsCount() > 0) {
                kvsh.confirm(meant, GraveAction.DISARM_ALARMS);
            }
            AlarmResponse.Builder cleared = AlarmResponse.newBuilder();
            for (AlarmMember alarm : set.getAlarmsList()) {
                cleared.mergeFrom(call(AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build()));
            }
            kvsh.format().alarms(cleared.build());
            if (kvsh.streams().source() == Kvsh.Source.TERMINAL) {
                kvsh.err().println(set.getAlarmsCount() == 0 ? "There was no alarm."
                        : "These alarms are cleared.");
            }
            return 0;
        }

        private AlarmResponse call(AlarmRequest request) {
            return kvsh.connection().call(MaintenanceService.class,
                    (service, call, reply) -> service.alarm(call, request, reply));
        }
    }

    /// The commands `snapshot save` and `order`. Those that read snapshot files belong to the
    /// server program `kvd`; with etcd they are in etcdutl.
    @Command(name = "snapshot", description = "Saves the data of a member to a file. To inspect or"
            + " restore the file, use kvd snapshot.", synopsisSubcommandLabel = "COMMAND")
    record Snapshot(Kvsh kvsh) {

        @Command(name = "restore", hidden = true)
        int restore(@Parameters(arity = "0..*") List<String> arguments) {
            throw new CommandFailure(ExitCode.ERROR,
                    "kvsh does not read snapshot files: use kvd snapshot restore");
        }

        @Command(name = "status", hidden = true)
        int status(@Parameters(arity = "0..*") List<String> arguments) {
            throw new CommandFailure(ExitCode.ERROR,
                    "kvsh does not read snapshot files: use kvd snapshot status");
        }

        @Command(name = "order", description = "Tells the leader to store a snapshot in the"
                + " continuous backup now. It needs the role root.")
        int order() {
            if (!kvsh.connection().atMembers(BackupStatus::orderSnapshot)) {
                throw new CommandFailure(ExitCode.ERROR,
                        "no member writes a continuous backup: see status, or use snapshot save");
            }
            kvsh.out().println("Ordered. status shows when the snapshot is stored.");
            return 0;
        }

        @Command(name = "save", description = "Saves the data of one endpoint to a file.")
        int save(@Parameters(arity = "0..*", paramLabel = "FILE") List<String> arguments)
                throws IOException {
            if (arguments == null || arguments.size() != 1) {
                throw Kvsh.badArguments("snapshot save expects one argument <filename>");
            }
            boolean underRun = RunScript.ofProcess().isActive();
            if (kvsh.endpoints().size() != 1 && !underRun) {
                throw new CommandFailure(ExitCode.INTERRUPTED, "snapshot must be requested to one"
                        + " selected node, not multiple ["
                        + String.join(" ", kvsh.endpoints()) + "]");
            }
            Path target = Path.of(arguments.getFirst());
            PrivateFile.requireRegular(target);
            MaintenanceService member = underRun ? healthyMember()
                    : kvsh.connection().service(MaintenanceService.class);
            String version;
            try (Progress progress = kvsh.progress()) {
                version = SnapshotFile.save(member, kvsh.connection().openLong(), target,
                        (bytes, total) -> progress.show("snapshot", bytes, total));
            } catch (SnapshotFile.NotSaved e) {
                throw new CommandFailure(ExitCode.INTERRUPTED, e.getMessage());
            } catch (KvException e) {
                throw e.status() != StatusCode.DEADLINE_EXCEEDED ? e
                        : new CommandFailure(ExitCode.INTERRUPTED, e.getMessage(), e);
            }
            kvsh.streams().out().println("Snapshot saved at " + target);
            if (!version.isEmpty()) {
                kvsh.streams().out().println("Server version " + version);
            }
            return 0;
        }

        private MaintenanceService healthyMember() {
            Connection connection = kvsh.connection();
            String endpoint = HealthyEndpoint.among(kvsh.endpoints(), (url, read) ->
                    connection.<KvService, RangeResponse>callAt(url, KvService.class,
                            (service, call, reply) -> service.range(call, read, reply)));
            kvsh.err().println("Saving the member at " + endpoint);
            return connection.servicesOf(endpoint).find(MaintenanceService.class).orElseThrow();
        }
    }

    /// The command `version`, which prints the version of the shell and its API.
    @Command(name = "version", description = "Prints the versions of the shell and of the API.")
    record Version(Kvsh kvsh) implements Callable<Integer> {

        @Override
        public Integer call() {
            String own = Version.class.getModule().getDescriptor() == null
                    ? "unknown"
                    : Version.class.getModule().getDescriptor().rawVersion().orElse("unknown");
            kvsh.streams().out().println("kvsh version: " + own);
            kvsh.streams().out().println("API version: " + EtcdReleases.newestVersion());
            return 0;
        }
    }

    /// The command `move-leader ID`, which transfers the leadership. Sends the request to the
    /// endpoint that is the leader.
    @Command(name = "move-leader", description = "Transfers the leadership to another member.")
    static final class MoveLeader implements Callable<Integer> {

        private final Kvsh kvsh;

        @Parameters(arity = "0..*", paramLabel = "MEMBER")
        private List<String> arguments = List.of();

        MoveLeader(Kvsh kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            if (arguments.size() != 1) {
                throw Kvsh.badArguments("move-leader command needs 1 argument");
            }
            long target = MemberArgument.resolve(kvsh, arguments.getFirst(), "%s").id();
            KvException failure = null;
            for (String endpoint : kvsh.endpoints()) {
                StatusResponse status;
                try {
                    status = kvsh.connection().callAt(endpoint, MaintenanceService.class,
                            (service, call, reply) -> service.status(
                                    call, StatusRequest.getDefaultInstance(), reply));
                } catch (KvException e) {
                    if (kvsh.connection().interrupted()) {
                        throw e;
                    }
                    failure = e; // the leader may be among the next ones
                    continue;
                }
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    move(endpoint, status.getLeader(), target);
                    return 0;
                }
            }
            throw failure != null ? failure : Kvsh.badArguments(
                    "no leader endpoint given at [" + String.join(" ", kvsh.endpoints()) + "]");
        }

        private void move(String endpoint, long leader, long target) {
            MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(target).build();
            MoveLeaderResponse answer = kvsh.connection().callAt(endpoint, MaintenanceService.class,
                    (service, call, reply) -> service.moveLeader(call, request, reply));
            kvsh.format().changed("Leadership transferred from " + Long.toHexString(leader) + " to "
                    + Long.toHexString(target), answer);
        }
    }
}
