package kv.shell.command.access;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddResponse;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionResponse;
import kv.api.service.AuthService;
import kv.client.access.AccessWarnings;
import kv.client.keys.KeyPrefix;
import kv.client.keys.KeyRange;
import kv.client.safety.GraveAction;
import kv.shell.line.TypedBytes;
import kv.shell.report.KeyText;
import kv.shell.session.ConfirmationPrompt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `role add | delete | get | list | grant-permission | revoke-permission`, which
/// manages roles.
@Command(name = "role", description = "Manages roles and their permissions.",
        synopsisSubcommandLabel = "COMMAND")
public final class RoleCommand {

    private static final String NEEDS_NAME = " command requires role name as its argument";
    private static final ByteString ENDLESS = ByteString.copyFrom(new byte[1]);

    private final Invocation kvsh;

    /// @param kvsh the shared flags, connection and streams
    public RoleCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "add", description = "Adds a role.")
    int add(@Parameters(arity = "0..*", paramLabel = "ROLE") List<String> arguments) {
        String role = UserCommand.only(arguments, 1, "role add" + NEEDS_NAME).getFirst();
        AuthRoleAddResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleAdd(
                        call, AuthRoleAddRequest.newBuilder().setName(role).build(), reply));
        kvsh.format().acknowledged("Role " + role + " created", answer.getHeader(), answer);
        return 0;
    }

    @Command(name = "delete", description = "Deletes a role.")
    int delete(@Parameters(arity = "0..*", paramLabel = "ROLE") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        String role = UserCommand.only(arguments, 1, "role delete" + NEEDS_NAME).getFirst();
        kvsh.confirm(meant, GraveAction.DELETE_ROLE, role);
        AuthRoleDeleteResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleDelete(
                        call, AuthRoleDeleteRequest.newBuilder().setRole(role).build(), reply));
        kvsh.format().acknowledged("Role " + role + " deleted", answer.getHeader(), answer);
        return 0;
    }

    @Command(name = "get", description = "Shows the permissions of a role.")
    int get(@Parameters(arity = "0..*", paramLabel = "ROLE") List<String> arguments) {
        String role = UserCommand.only(arguments, 1, "role get" + NEEDS_NAME).getFirst();
        kvsh.format().role(role, kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleGet(
                        call, AuthRoleGetRequest.newBuilder().setRole(role).build(), reply)));
        return 0;
    }

    @Command(name = "list", description = "Lists all roles.")
    int list(@Parameters(arity = "0..*", hidden = true) List<String> arguments) {
        UserCommand.only(arguments, 0, "role list command requires no arguments");
        kvsh.format().roles(kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleList(
                        call, AuthRoleListRequest.getDefaultInstance(), reply)));
        return 0;
    }

    @Command(name = "grant-permission",
            description = "Adds a permission to a role: read, write or readwrite.")
    int grant(@Parameters(arity = "0..*", paramLabel = "ROLE READ|WRITE|READWRITE KEY [RANGE_END]")
            List<String> arguments,
            @Option(names = "--prefix",
                    description = "all keys that start with KEY") boolean prefix,
            @Option(names = "--from-key",
                    description = "all keys from KEY on") boolean fromKey,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        if (arguments == null || arguments.size() < 3) {
            throw Invocation.badArguments("role grant command requires role name, permission type,"
                    + " and key [endkey] as its argument");
        }
        Permission.Type type = type(arguments.get(1));
        KeyRange keys = keys(
                kvsh.place().keys(arguments.subList(2, arguments.size())), prefix, fromKey);
        if (keys.equals(new KeyRange(ENDLESS, ENDLESS))) {
            kvsh.confirm(meant, GraveAction.GRANT_ALL_KEYS, arguments.getFirst(), arguments.get(1));
        }
        AuthRoleGrantPermissionRequest request = AuthRoleGrantPermissionRequest.newBuilder()
                .setName(arguments.getFirst()).setPerm(Permission.newBuilder()
                        .setPermType(type).setKey(keys.start()).setRangeEnd(keys.end())).build();
        AuthRoleGrantPermissionResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleGrantPermission(call, request, reply));
        kvsh.format().acknowledged(
                "Role " + request.getName() + " updated", answer.getHeader(), answer);
        if (kvsh.onTerminal()) {
            AccessWarnings.ofPermission(keys, KeyText.of(keys.start()), "--prefix")
                    .ifPresent(kvsh.err()::println);
        }
        return 0;
    }

    private static Permission.Type type(String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "READ" -> Permission.Type.READ;
            case "WRITE" -> Permission.Type.WRITE;
            case "READWRITE" -> Permission.Type.READWRITE;
            default -> throw Invocation.badArguments("invalid permission type: " + text);
        };
    }

    @Command(name = "revoke-permission", description = "Removes a permission from a role.")
    int revoke(@Parameters(arity = "0..*", paramLabel = "ROLE KEY [RANGE_END]")
            List<String> arguments,
            @Option(names = "--prefix",
                    description = "all keys that start with KEY") boolean prefix,
            @Option(names = "--from-key",
                    description = "all keys from KEY on") boolean fromKey,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        if (arguments == null || arguments.size() < 2) {
            throw Invocation.badArguments("role revoke-permission command requires role name and"
                    + " key [endkey] as its argument");
        }
        List<String> range = kvsh.place().keys(arguments.subList(1, arguments.size()));
        KeyRange keys = keys(range, prefix, fromKey);
        kvsh.confirm(meant, GraveAction.REVOKE_PERMISSION, keys.inWords(), arguments.getFirst());
        AuthRoleRevokePermissionRequest request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(arguments.getFirst())
                .setKey(keys.start()).setRangeEnd(keys.end()).build();
        AuthRoleRevokePermissionResponse answer = kvsh.connection().call(AuthService.class,
                (service, call, reply) -> service.roleRevokePermission(call, request, reply));
        kvsh.format().acknowledged("Permission of " + text(range.getFirst(), keys.end())
                + " is revoked from role " + request.getRole(), answer.getHeader(), answer);
        return 0;
    }

    private static String text(String key, ByteString end) {
        if (end.isEmpty()) {
            return "key " + key;
        }
        return "range [" + key + ", "
                + (end.equals(ENDLESS) ? "<open ended>" : end.toStringUtf8() + ")");
    }

    /// Creates the range of a permission from the arguments. A permission cannot contain the empty
    /// key, so the lowest other key replaces it.
    private static KeyRange keys(List<String> arguments, boolean prefix, boolean fromKey) {
        if (prefix && fromKey && (arguments.size() == 1 || arguments.getFirst().isEmpty())) {
            throw Invocation.badArguments("--from-key and --prefix flags are mutually exclusive");
        }
        ByteString key = TypedBytes.of(arguments.getFirst());
        if (key.isEmpty()) {
            return new KeyRange(ENDLESS, prefix || fromKey ? ENDLESS : ByteString.EMPTY);
        }
        if (arguments.size() == 1) {
            return new KeyRange(key, prefix ? KeyPrefix.end(key)
                    : fromKey ? ENDLESS : ByteString.EMPTY);
        }
        if (prefix || fromKey) {
            throw Invocation.badArguments("unexpected endkey argument with --"
                    + (prefix ? "prefix" : "from-key") + " flag");
        }
        return new KeyRange(key, TypedBytes.of(arguments.get(1)));
    }
}
