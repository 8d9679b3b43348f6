package kv.shell.command.access;

import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthDisableResponse;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthEnableResponse;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddResponse;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleResponse;
import kv.api.report.TrustReport;
import kv.api.service.AuthService;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;
import kv.client.safety.GraveAction;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `auth enable | disable | status`, which turns authentication on and off, and
/// `auth accept-lost-revocations`.
@Command(name = "auth", description = "Turns authentication on or off.",
        synopsisSubcommandLabel = "COMMAND")
public final class AuthCommand {

    private static final String ROOT = "root";

    private final Invocation kvsh;

    /// @param kvsh the shared flags, connection and streams
    public AuthCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "enable", description = "Turns authentication on. Requires a user root.")
    int enable(@Parameters(arity = "0..*", hidden = true) List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        checkNone(arguments, "enable");
        kvsh.confirm(meant, GraveAction.ENABLE_AUTH);
        Connection connection = kvsh.connection();
        try {
            enable(connection);
        } catch (KvException refusal) {
            if (!refusal.code().equals(Optional.of(ErrorCode.ROOT_ROLE_NOT_EXIST))) {
                throw refusal;
            }
            makeRoot(connection);
            enable(connection);
        }
        kvsh.out().println("Authentication Enabled");
        return 0;
    }

    private static void enable(Connection connection) {
        connection.<AuthService, AuthEnableResponse>call(AuthService.class,
                (service, call, reply) -> service.authEnable(
                        call, AuthEnableRequest.getDefaultInstance(), reply));
    }

    private static void makeRoot(Connection connection) {
        connection.<AuthService, AuthRoleAddResponse>call(AuthService.class,
                (service, call, reply) -> service.roleAdd(
                        call, AuthRoleAddRequest.newBuilder().setName(ROOT).build(), reply));
        connection.<AuthService, AuthUserGrantRoleResponse>call(AuthService.class,
                (service, call, reply) -> service.userGrantRole(call, AuthUserGrantRoleRequest
                        .newBuilder().setUser(ROOT).setRole(ROOT).build(), reply));
    }

    @Command(name = "disable", description = "Turns authentication off.")
    int disable(@Parameters(arity = "0..*", hidden = true) List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        checkNone(arguments, "disable");
        kvsh.confirm(meant, GraveAction.DISABLE_AUTH);
        kvsh.connection().<AuthService, AuthDisableResponse>call(AuthService.class,
                (service, call, reply) -> service.authDisable(
                        call, AuthDisableRequest.getDefaultInstance(), reply));
        kvsh.out().println("Authentication Disabled");
        return 0;
    }

    @Command(name = "status", description = "Prints whether authentication is on.")
    int status(@Parameters(arity = "0..*", hidden = true) List<String> arguments) {
        checkNone(arguments, "status");
        kvsh.format().authStatus(kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.authStatus(
                        call, AuthStatusRequest.getDefaultInstance(), reply)));
        return 0;
    }

    @Command(name = TrustReport.ACCEPT_CALL, description = "Admits the certificates again that have"
            + " disappeared from a revocation list (CRL), and ends the warning.")
    int acceptLostRevocations() {
        MemberAnswers<TrustReport> answers = kvsh.connection().atMembers(calls -> calls.askAll(
                TrustReport.ACCEPT_CALL, MemberCalls.NO_REQUEST, TrustReport.class,
                (_, report) -> report));
        for (MemberAnswer<TrustReport> answer : answers.all()) {
            answer.value().ifPresent(report -> printAccepted(answer.member(), report));
        }
        answers.missingAnswers().forEach(kvsh.err()::println);
        if (!answers.missingAnswers().stream().allMatch(MissingAnswer::isUnsupported)) {
            throw new CommandFailure(ExitCode.ERROR,
                    "these members may still refuse them; repeat the command later");
        }
        return 0;
    }

    private void printAccepted(String member, TrustReport report) {
        if (report.lostRevocations().isEmpty()) {
            kvsh.out().println(member + ": no revocation is lost.");
        }
        for (TrustReport.LostRevocations loss : report.lostRevocations()) {
            kvsh.out().println(member + ": accepted the loss of " + loss.describe() + ".");
        }
    }

    private static void checkNone(List<String> arguments, String command) {
        if (arguments != null && !arguments.isEmpty()) {
            throw Invocation.badArguments(
                    "auth " + command + " command does not accept any arguments");
        }
    }
}
