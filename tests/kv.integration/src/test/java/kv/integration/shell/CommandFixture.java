package kv.integration.shell;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.harness.ProcessMember;

/// The keys, files, lease, user and role of one [CommandUse], so that all uses can share a member.
/// Methods that change something return a boolean, so that a [CommandUse.Probe] can chain them:
/// true to go on, false to keep waiting. Used by one thread.
final class CommandFixture {

    private static final int TTL_SECONDS = 60;
    private static final String PROGRAM = """
            cd "$(dirname "$0")" && touch .runs
            while [ -e "$0" ]; do sleep 0.2; done
            """;
    private static final String EXPORT = """
            {"kvsh_export":2,"prefix":"%s","revision":2,"cluster":"1"}
            {"key":"%s","value":"v"}
            {"end":true}
            """;

    private final CommandUse use;
    private final ProcessMember member;
    private final String name;
    private final Path folder;

    CommandFixture(CommandUse use, ProcessMember member, Path parent) throws IOException {
        this.use = use;
        this.member = member;
        name = use.name().replaceAll("\\W+", "-");
        folder = Files.createDirectories(parent.resolve(name));
        Files.writeString(folder.resolve(".program"), PROGRAM);
        Files.writeString(folder.resolve(".export"), EXPORT.formatted(key(""), key("new")));
        Files.writeString(inputFile(), input());
        put("k", "first");
        if (use.arguments().contains("/taken")) {
            put("taken/0", "first");
        }
        if (use.arguments().contains("{name}")) {
            call("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
            call("Auth/UserAdd", AuthUserAddRequest.newBuilder().setName(name).setPassword("a"));
        }
    }

    /// The command and its arguments, with the placeholders filled in.
    ///
    /// @param freeUrl a URL at which nobody listens
    List<String> commandLine(String endpoint, Object freeUrl, long memberId) {
        return Stream.of((use.command() + " " + use.arguments()).split(" ")).map(word -> word
                .replace("{key}", "/" + name).replace("{name}", name)
                .replace("{folder}", folder.toString()).replace("{endpoint}", endpoint)
                .replace("{url}", freeUrl.toString())
                .replace("{lease}", Long.toHexString(leaseId()))
                .replace("{member}", Long.toHexString(memberId))).toList();
    }

    /// The standard input of the command.
    String input() {
        return use.name().equals("txn") ? "\nput " + key("new") + " v\n\n\n" : "secret\n";
    }

    Path inputFile() {
        return folder.resolve(".input");
    }

    /// Grants the lease, if the command names one. The lease must not expire before the command
    /// begins.
    void grantLease() {
        if (use.arguments().contains("{lease}")) {
            call("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(leaseId())
                    .setTTL(use.isLongRunning() ? TTL_SECONDS : TTL_SECONDS * TTL_SECONDS));
        }
    }

    boolean revokeLease() {
        try {
            call("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(leaseId()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
        return false;
    }

    private long leaseId() {
        return CommandUse.ALL.indexOf(use) + 1;
    }

    boolean put(String key, String value) {
        return member.rpc().put(key(key), value) > 0;
    }

    boolean delete(String key) {
        call("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(bytes(key)));
        return true;
    }

    boolean has(String key, String value) {
        return member.rpc().range(RangeRequest.newBuilder().setKey(bytes(key))).getKvsList()
                .stream().anyMatch(pair -> pair.getValue().toStringUtf8().equals(value));
    }

    boolean isProgramRunning() {
        return Files.exists(folder.resolve(".runs"));
    }

    boolean endProgram() throws IOException {
        if (isProgramRunning()) { // otherwise sh would not find its script
            Files.deleteIfExists(folder.resolve(".program"));
        }
        return false;
    }

    /// The keys and files that exist, with `*` for names that differ from run to run.
    Set<String> remainingKeysAndFiles() throws IOException {
        Set<String> left = new TreeSet<>();
        member.rpc().range(RangeRequest.newBuilder().setKey(bytes("")).setKeysOnly(true)
                        .setRangeEnd(ByteString.copyFromUtf8("/" + name + "0"))).getKvsList()
                .forEach(pair -> left.add(pair.getKey().toStringUtf8().substring(key("").length())
                        .replaceFirst("(?s)/(?!0\\z).*", "/*")));
        try (Stream<Path> files = Files.list(folder)) {
            files.map(file -> "./" + file.getFileName()).filter(file -> !file.startsWith("./."))
                    .forEach(left::add);
        }
        return left;
    }

    private String key(String key) {
        return "/" + name + "/" + key;
    }

    private ByteString bytes(String key) {
        return ByteString.copyFromUtf8(key(key));
    }

    private void call(String method, Message.Builder request) {
        member.rpc().unary("etcdserverpb." + method, request.build(), Empty.getDefaultInstance());
    }
}
