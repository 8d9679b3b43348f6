package kv.integration.deploy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.harness.Await;
import kv.harness.Certificate;
import kv.harness.Certificate.Algorithm;
import kv.harness.Command;
import kv.harness.Outcome;
import kv.harness.Rpc;

/// The pods and hooks of the chart with TLS, run as helm and Kubernetes do it. The templates are
/// rendered without a cluster; `ChartHooksIT` tests what they look up.
final class ChartCluster {

    static final String VALUES = "image=kvd,memory=512Mi,tls.clientSecret=client,"
            + "tls.peerSecret=peer";
    private static final String MEMBERS = "DNS:*.kvd-peers.default.svc.cluster.local,"
            + "DNS:*.kvd-replica-peers.default.svc.cluster.local";
    private static final Pattern RESTORABLE = Pattern.compile("(?m)^kvd_backup_revision [1-9]");
    private static final int SCRAPE_PERIOD_MS = 100;

    private final Node node;
    private final Path directory;
    private final Map<String, Node.Container> pods = new HashMap<>();
    private String values = VALUES;
    /// The objects that Kubernetes has, and those whose hooks run.
    private Release release;
    private Release next;
    private Map<String, String> plan = Map.of();
    private String operation;

    /// Creates the secrets in the folders `client`, `peer` and `admin`.
    ChartCluster(Node node, Path directory) throws IOException {
        this.node = node;
        this.directory = directory;
        Certificate clients = createSecret("client", "DNS:kvd.default.svc," + MEMBERS);
        createSecret("peer", MEMBERS);
        clients.issue("admin.crt", "/CN=admin", "DNS:admin");
        Command.script("mkdir admin; mv client/admin.crt admin/tls.crt; mv client/admin.key"
                + " admin/tls.key").in(directory).succeed();
    }

    private Certificate createSecret(String name, String hosts) throws IOException {
        Certificate authority =
                Certificate.authority(directory.resolve(name).resolve("ca.crt"), Algorithm.EC);
        authority.issue("tls.crt", "/CN=tls", hosts);
        return authority;
    }

    /// Does what `helm install` does before pods start.
    void install(String changed) throws IOException {
        values += "," + changed;
        next = Release.render(values);
        apply();
        operation = "install";
        runHooks("pre-install").succeeded();
    }

    void installReleased(Path chart) throws IOException {
        next = Release.render(chart, values);
        operation = "install";
        apply();
        runHooks("pre-install").succeeded();
    }

    /// Changes values for the pods that start from now on.
    void upgrade(String changed) throws IOException {
        prepare(changed).succeeded();
        apply();
    }

    /// Runs the hooks before an upgrade, and returns how the last one has ended.
    Outcome prepare(String changed) throws IOException {
        values += "," + changed;
        next = Release.render(values, "--is-upgrade");
        operation = "upgrade";
        return runHooks("pre-upgrade");
    }

    void apply() {
        release = next;
    }

    /// Runs the hooks after an installation or upgrade.
    void finish() throws IOException {
        runHooks("post-" + operation).succeeded();
    }

    private Outcome runHooks(String event) throws IOException {
        var outcome = new Outcome(0, "", "");
        for (Manifest hook : next.hooks(event)) {
            outcome.succeeded();
            if (hook.text("kind").equals("Job")) {
                outcome = node.run(release.spec(hook, container(hook), "hook", plan, directory));
            } else {
                plan = hook.map("data");
            }
        }
        return outcome;
    }

    private static Manifest container(Manifest owner) {
        return owner.list("spec.template.spec.containers").getFirst();
    }

    /// The pods that the StatefulSets ask for.
    List<String> wanted() {
        return release.pods();
    }

    List<String> surplus() {
        return pods.keySet().stream().filter(name -> !wanted().contains(name)).toList();
    }

    Node.Container pod(int ordinal) {
        return pod("kvd-" + ordinal);
    }

    /// @return null if there is none
    Node.Container pod(String name) {
        return pods.get(name);
    }

    String start(int ordinal) throws IOException {
        return start("kvd-" + ordinal);
    }

    /// Runs the init containers of a pod, starts its member, and returns what the former printed.
    String start(String name) throws IOException {
        Manifest set = release.owner(name);
        StringBuilder printed = new StringBuilder();
        for (Manifest container : set.list("spec.template.spec.initContainers")) {
            printed.append(
                    node.run(release.spec(set, container, name, plan, directory)).succeeded());
        }
        pods.put(name, node.start(release.host(name),
                release.spec(set, container(set), name, plan, directory)));
        return printed.toString();
    }

    /// Starts any container with the name of a pod.
    void start(int ordinal, ContainerSpec spec) throws IOException {
        pods.put("kvd-" + ordinal, node.start(release.host("kvd-" + ordinal), spec));
    }

    void delete(String name) {
        node.stop(pods.remove(name));
    }

    void loseVolume(int ordinal) throws IOException {
        Command.of("rm", "-r", directory.resolve("data-kvd-" + ordinal)).succeed();
    }

    /// The client is the user `tls` by its certificate, and may only use the writer's keys. The
    /// user `admin`, which must exist, gets the role `root`.
    static void enableUsers(Rpc client) {
        for (String name : List.of("root", "tls")) {
            change(client, "UserAdd", AuthUserAddRequest.newBuilder().setName(name)
                    .setOptions(UserAddOptions.newBuilder().setNoPassword(true)));
            change(client, "RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
            change(client, "UserGrantRole",
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
        }
        change(client, "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("admin").setRole("root"));
        change(client, "RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                .setName("tls").setPerm(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(ByteString.copyFromUtf8("key/"))
                        .setRangeEnd(ByteString.copyFromUtf8("key0"))));
        change(client, "AuthEnable", AuthEnableRequest.newBuilder());
    }

    private static void change(Rpc client, String method, Message.Builder request) {
        client.unary("etcdserverpb.Auth/" + method, request.build(), Empty.getDefaultInstance());
    }

    static List<Member> members(Rpc client) {
        return client.unary("etcdserverpb.Cluster/MemberList",
                MemberListRequest.newBuilder().setLinearizable(true).build(),
                MemberListResponse.getDefaultInstance()).getMembersList();
    }

    void killAll() {
        pods.values().forEach(node::kill);
    }

    /// Waits until a member reports a restorable revision. The pods must be ready.
    void awaitBackup() throws IOException {
        Await.until("the backup has a snapshot", () -> {
            for (Node.Container pod : pods.values()) {
                if (pod.process().runs() && RESTORABLE.matcher(metrics(pod)).find()) {
                    return true;
                }
            }
            Await.pause(SCRAPE_PERIOD_MS);
            return false;
        });
    }

    private static String metrics(Node.Container pod) throws IOException {
        URI url = URI.create("http://" + pod.address() + ":2381/metrics");
        try (InputStream page = url.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    Node.Container awaitReady(int ordinal) throws IOException {
        return awaitReady("kvd-" + ordinal);
    }

    /// Waits until the pod passes all its probes.
    Node.Container awaitReady(String name) throws IOException {
        await(name, "startupProbe");
        await(name, "readinessProbe");
        await(name, "livenessProbe");
        return pod(name);
    }

    void await(String name, String probe) throws IOException {
        Manifest request = release.container().at(probe + ".httpGet");
        node.awaitProbe(pod(name), pod(name).address(),
                release.container().named("ports", request.text("port")).text("containerPort"),
                request.text("path"));
    }
}
