package kv.shell.command.access;

import java.util.List;
import kv.api.KvException;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddResponse;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordResponse;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteResponse;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleResponse;
import kv.api.service.AuthService;
import kv.client.access.Logins;
import kv.client.access.PasswordlessUsers;
import kv.client.access.Rights;
import kv.client.safety.GraveAction;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.Connection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `user add | delete | get | list | passwd | grant-role | revoke-role`, which manages
/// users.
@Command(name = "user", description = "Manages users.",
        synopsisSubcommandLabel = "COMMAND")
public final class UserCommand {

    private static final String NEEDS_NAME = " command requires user name as its argument";

    private final Invocation kvsh;
    private final NewPassword passwords;

    /// @param kvsh the shared flags, connection and streams
    public UserCommand(Invocation kvsh) {
        this.kvsh = kvsh;
        passwords = new NewPassword(kvsh);
    }

    @Command(name = "add", description = "Adds a user.")
    int add(@Parameters(arity = "0..*", paramLabel = "NAME[:PASSWORD]") List<String> arguments,
            @Option(names = "--interactive", arity = "0..1", defaultValue = "true",
                    fallbackValue = "true", description = "ask for the password twice"
                            + " (default: ${DEFAULT-VALUE})") boolean interactive,
            @Option(names = "--new-user-password", paramLabel = "PASSWORD", defaultValue = "",
                    description = "the password") String given,
            @Option(names = "--no-password",
                    description = "allow only login by certificate, for good")
            boolean withoutPassword) {
        String name = only(arguments, 1, "user add" + NEEDS_NAME).getFirst();
        AuthUserAddRequest.Builder user = AuthUserAddRequest.newBuilder().setName(name)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(withoutPassword));
        int colon = name.indexOf(':');
        if (!withoutPassword && !given.isEmpty()) {
            user.setPassword(given);
        } else if (!withoutPassword && colon >= 0) {
            if (colon == 0) {
                throw Invocation.badArguments("empty user name is not allowed");
            }
            user.setName(name.substring(0, colon)).setPassword(name.substring(colon + 1));
        } else if (!withoutPassword) {
            user.setPassword(passwords.read(name, interactive));
        }
        NewPassword.requireText(user.getPassword());
        AuthUserAddResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userAdd(call, user.build(), reply));
        kvsh.format().acknowledged(
                "User " + user.getName() + " created", answer.getHeader(), answer);
        // etcdctl is silent here, and so is kvsh towards programs.
        if (withoutPassword && !given.isEmpty() && kvsh.onTerminal()) {
            warnOfUnusedPassword(name);
        }
        return 0;
    }

    @Command(name = "delete", description = "Deletes a user.")
    int delete(@Parameters(arity = "0..*", paramLabel = "USER") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        String name = only(arguments, 1, "user delete" + NEEDS_NAME).getFirst();
        kvsh.confirm(meant, GraveAction.DELETE_USER, name);
        AuthUserDeleteResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userDelete(
                        call, AuthUserDeleteRequest.newBuilder().setName(name).build(), reply));
        kvsh.format().acknowledged("User " + name + " deleted", answer.getHeader(), answer);
        return 0;
    }

    @Command(name = "get", description = "Shows the roles of a user.")
    int get(@Parameters(arity = "0..*", paramLabel = "USER") List<String> arguments,
            @Option(names = "--detail",
                    description = "also print the permissions of each role") boolean detail) {
        String name = only(arguments, 1, "user get" + NEEDS_NAME).getFirst();
        Connection connection = kvsh.connection();
        AuthUserGetResponse user = connection.call(AuthService.class,
                (service, call, reply) -> service.userGet(
                        call, AuthUserGetRequest.newBuilder().setName(name).build(), reply));
        if (!detail) {
            kvsh.format().user(name, user);
            return 0;
        }
        kvsh.out().println("User: " + name);
        for (String role : user.getRolesList()) {
            kvsh.out().println();
            kvsh.format().role(role, connection.call(AuthService.class,
                    (service, call, reply) -> service.roleGet(
                            call, AuthRoleGetRequest.newBuilder().setRole(role).build(), reply)));
        }
        return 0;
    }

    @Command(name = "list", description = "Lists all users.")
    int list(@Parameters(arity = "0..*", hidden = true) List<String> arguments) {
        only(arguments, 0, "user list command requires no arguments");
        kvsh.format().users(kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userList(
                        call, AuthUserListRequest.getDefaultInstance(), reply)));
        return 0;
    }

    @Command(name = "passwd", description = "Changes the password of a user.")
    int changePassword(@Parameters(arity = "0..*", paramLabel = "USER") List<String> arguments,
            @Option(names = "--interactive", arity = "0..1", defaultValue = "true",
                    fallbackValue = "true", description = "ask for the password twice"
                            + " (default: ${DEFAULT-VALUE})") boolean interactive) {
        String name = only(arguments, 1, "user passwd" + NEEDS_NAME).getFirst();
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(NewPassword.requireText(passwords.read(name, interactive))).build();
        AuthUserChangePasswordResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userChangePassword(call, request, reply));
        kvsh.format().acknowledged("Password updated", answer.getHeader(), answer);
        if (isPasswordless(name)) {
            warnOfUnusedPassword(name);
        }
        return 0;
    }

    /// Does not ask about the caller, who has a password, and whose login has just ended.
    private boolean isPasswordless(String name) {
        Connection connection = kvsh.connection();
        try {
            return connection.login().filter(login -> login.user().equals(name)).isEmpty()
                    && connection.atMembers(calls -> PasswordlessUsers.includes(calls, name));
        } catch (KvException | CommandFailure _) {
            return false; // the change itself has succeeded
        }
    }

    private void warnOfUnusedPassword(String name) {
        kvsh.err().println("Warning: " + Logins.passwordlessAdvice(name));
    }

    @Command(name = "grant-role", description = "Adds a role to a user.")
    int grantRole(@Parameters(arity = "0..*", paramLabel = "USER ROLE") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        List<String> names = only(arguments, 2,
                "user grant command requires user name and role name as its argument");
        if (names.getLast().equals(Rights.ROOT)) {
            kvsh.confirm(meant, GraveAction.GRANT_ROOT, names.getFirst());
        }
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(names.getFirst()).setRole(names.getLast()).build();
        AuthUserGrantRoleResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userGrantRole(call, request, reply));
        kvsh.format().acknowledged("Role " + request.getRole() + " is granted to user "
                + request.getUser(), answer.getHeader(), answer);
        return 0;
    }

    @Command(name = "revoke-role", description = "Removes a role from a user.")
    int revokeRole(@Parameters(arity = "0..*", paramLabel = "USER ROLE") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        List<String> names = only(arguments, 2,
                "user revoke-role requires user name and role name as its argument");
        kvsh.confirm(meant, GraveAction.REVOKE_ROLE, names.getLast(), names.getFirst());
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(names.getFirst()).setRole(names.getLast()).build();
        AuthUserRevokeRoleResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.userRevokeRole(call, request, reply));
        kvsh.format().acknowledged("Role " + request.getRole() + " is revoked from user "
                + request.getName(), answer.getHeader(), answer);
        return 0;
    }

    /// Returns the arguments if there are `count` of them. Otherwise throws an error with the text
    /// `complaint`.
    static List<String> only(List<String> arguments, int count, String complaint) {
        List<String> given = arguments == null ? List.of() : arguments;
        if (given.size() != count) {
            throw Invocation.badArguments(complaint);
        }
        return given;
    }
}
