package kv.integration.shell;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// A fault that a command of kvsh or etcdctl meets: a column of the matrix of [TroubleIT]. Commands
/// talk to the first member.
enum CommandFault {
    /// A long-running command gets the signal while it works; any other command gets it while it
    /// waits for a silent server.
    SIGTERM, SIGINT, SIGHUP,
    /// Nobody reads the standard output.
    CLOSED_OUTPUT,
    /// The member stops, and starts again.
    RESTART,
    /// The member is suspended for a while.
    HANG,
    /// The other one of two members is suspended for a while.
    NO_QUORUM,
    /// The member has had no quorum since its start, and `--command-timeout` is given.
    NOT_READY("--command-timeout=2s"),
    /// The alarm `NOSPACE`.
    ALARM,
    /// The user has no role.
    NO_RIGHTS("--user=nobody:secret"),
    /// The alarm `NOSPACE` is raised and the user has no role, as for a monitoring job.
    ALARM_NO_RIGHTS("--user=nobody:secret"),
    /// The member works, but no call can meet the time limit. That shows which calls the limit
    /// applies to.
    TIMEOUT("--command-timeout=1ns");

    private final List<String> flags;

    CommandFault(String... flags) {
        this.flags = List.of(flags);
    }

    boolean isSignal() {
        return name().startsWith("SIG");
    }

    /// Whether the member serves no client during this fault.
    boolean isOutage() {
        return List.of(RESTART, HANG, NO_QUORUM, NOT_READY).contains(this);
    }

    /// Whether this fault begins only after the command has started its work.
    boolean beginsAfterStartOf(CommandUse use) {
        return isSignal() || use.isLongRunning() && isOutage() && this != NOT_READY;
    }

    int memberCount() {
        return this == NO_QUORUM || this == NOT_READY ? 2 : 1;
    }

    /// The flags of a command under this fault. A command that should get a response has long
    /// timeouts, as the machine may be busy; a command that begins in an outage has the defaults.
    List<String> flags(CommandUse use) {
        List<String> patient = List.of("--command-timeout=80s", "--dial-timeout=80s");
        return this == TIMEOUT || isOutage() && !beginsAfterStartOf(use) ? flags
                : Stream.concat(patient.stream(), flags.stream()).toList();
    }

    /// Injects the fault into the cluster. Does nothing for a fault that affects only the command.
    void begin(ProcessCluster cluster) throws IOException {
        ProcessMember member = cluster.member(1);
        switch (this) {
            case RESTART -> member.stop();
            case HANG -> member.process().signal("STOP");
            case NO_QUORUM -> {
                cluster.member(2).process().signal("STOP");
                Await.until("the leader is lost", () -> member.leaderId() == 0);
            }
            case NOT_READY -> {
                cluster.members().forEach(ProcessMember::kill);
                member.launch().process().await("the member listens",
                        () -> SilentServer.isListening(member.clientUrl()));
            }
            case ALARM -> sendAlarm(member, AlarmAction.ACTIVATE);
            case NO_RIGHTS -> enableAuth(member);
            case ALARM_NO_RIGHTS -> {
                sendAlarm(member, AlarmAction.ACTIVATE);
                enableAuth(member);
            }
            default -> { }
        }
    }

    /// Ends the fault, and waits until the member serves all clients again.
    void end(ProcessCluster cluster) throws IOException {
        ProcessMember member = cluster.member(1);
        switch (this) {
            case RESTART -> member.start();
            case HANG -> member.process().signal("CONT");
            case NO_QUORUM -> cluster.member(2).process().signal("CONT");
            case NOT_READY -> cluster.start();
            case ALARM -> sendAlarm(member, AlarmAction.DEACTIVATE);
            case NO_RIGHTS -> disableAuth(member);
            case ALARM_NO_RIGHTS -> {
                disableAuth(member);
                sendAlarm(member, AlarmAction.DEACTIVATE);
            }
            default -> { }
        }
        cluster.awaitLeader();
    }

    private static void sendAlarm(ProcessMember member, AlarmAction action) {
        call(member, "Maintenance/Alarm", AlarmRequest.newBuilder().setAction(action)
                .setMemberID(member.id()).setAlarm(AlarmType.NOSPACE));
    }

    private static void enableAuth(ProcessMember member) {
        for (String user : List.of("root", "nobody")) {
            call(member, "Auth/UserAdd",
                    AuthUserAddRequest.newBuilder().setName(user).setPassword("secret"));
        }
        call(member, "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        call(member, "Auth/AuthEnable", Empty.newBuilder());
    }

    private static void disableAuth(ProcessMember member) {
        String token = member.rpc().unary("etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("root").setPassword("secret").build(),
                AuthenticateResponse.getDefaultInstance()).getToken();
        member.rpc().serverStreaming("etcdserverpb.Auth/AuthDisable", Empty.getDefaultInstance(),
                Empty.getDefaultInstance(), token, Duration.ofMinutes(1)).next();
    }

    private static void call(ProcessMember member, String method, Message.Builder request) {
        member.rpc().unary("etcdserverpb." + method, request.build(), Empty.getDefaultInstance());
    }
}
