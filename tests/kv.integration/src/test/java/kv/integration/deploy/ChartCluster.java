package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;
import kv.harness.PemCertificate.Algorithm;
import kv.harness.RpcClient;
import kv.harness.RunningProcess;

/// A Kubernetes cluster for tests of the Helm chart: a [ControlPlane], a [FakeKubelet], the secrets
/// `client`, `peer` and `admin`, and a writer behind the service. Tests act through helm and
/// kubectl. Used by one thread.
final class ChartCluster implements AutoCloseable {

    static final String VALUES = "image=kvd,memory=512Mi,tls.clientSecret=client,"
            + "tls.peerSecret=peer";
    /// Beginnings of Helm commands; the caller must append further `--set` values.
    static final String INSTALL = "helm install kvd jlink/deploy/chart --set " + VALUES + ",";
    static final String UPGRADE = "helm upgrade kvd jlink/deploy/chart --reuse-values --set ";
    static final String PASSWORD = "secret";
    private static final String MEMBER_DNS_NAMES = "DNS:*.kvd-peers.default.svc.cluster.local,"
            + "DNS:*.kvd-replica-peers.default.svc.cluster.local";
    private static final int WRITES_PER_STEP = 20;

    private final ContainerHost node;
    private final ControlPlane api;
    private final SteadyWriter writer;
    private final FakeKubelet kubelet;

    ChartCluster(Path directory) throws IOException, GeneralSecurityException {
        node = new ContainerHost(directory);
        api = new ControlPlane(directory);
        var clients = PemCertificate.authority(directory.resolve("client/ca.crt"), Algorithm.EC);
        var peers = PemCertificate.authority(directory.resolve("peer/ca.crt"), Algorithm.EC);
        issueTlsSecret("client", clients, "tls", "DNS:kvd.default.svc," + MEMBER_DNS_NAMES);
        issueTlsSecret("admin", clients, "admin", "DNS:admin");
        issueTlsSecret("peer", peers, "tls", MEMBER_DNS_NAMES);
        writer = new SteadyWriter(directory.resolve("client"));
        kubelet = new FakeKubelet(api, node, directory.resolve("volumes"), writer);
    }

    /// Requires the Kubernetes programs. Call this before the test moves to its isolated network,
    /// where the test can no longer be skipped.
    static void requirePrograms() {
        for (String name
                : List.of("helm", "kubectl", "kube-apiserver", ControlPlane.CONTROLLER_MANAGER)) {
            ExternalProgram.require(name, "Kubernetes and Helm, which Debian lacks: conda-forge");
        }
    }

    private void issueTlsSecret(String secret, PemCertificate authority, String user, String hosts)
            throws IOException {
        PemCertificate own = authority.issue(user + ".crt", "/CN=" + user, hosts);
        createSecret(secret, Map.of("ca.crt", Files.readString(authority.file()),
                "tls.crt", Files.readString(own.file()),
                "tls.key", Files.readString(own.keyFile())));
    }

    void createSecret(String name, Map<String, String> data) {
        api.send("POST", "secrets", Map.of("metadata", Map.of("name", name), "stringData", data));
    }

    ContainerHost node() {
        return node;
    }

    FakeKubelet kubelet() {
        return kubelet;
    }

    SteadyWriter writer() {
        return writer;
    }

    ScheduledPod pod(int ordinal) {
        return kubelet.pod("kvd-" + ordinal);
    }

    /// The client of a voter that is ready.
    RpcClient client(int ordinal) {
        return writer.client(pod(ordinal).container());
    }

    ExternalCommand shell(String line) {
        return api.shell(line);
    }

    String succeed(String line) throws IOException {
        CommandResult end = shell(line).run();
        assertEquals(0, end.exitCode(), () -> line + "\n" + end.output() + kubelet.logTails());
        return end.output();
    }

    void requireRefusal(String line, String reason) throws IOException {
        CommandResult end = shell(line).run();
        assertNotEquals(0, end.exitCode(), line);
        assertTrue(end.output().contains(reason), () -> end.output() + kubelet.logTails());
    }

    /// Requires that a command fails, and that the hook Job `kvd-shrink` logs the reason.
    void requireRefusalByJob(String line, String reason) throws IOException {
        requireRefusal(line + " || { kubectl logs job/kvd-shrink; false; }", reason);
    }

    /// Fails the Job `kvd-founded`, which waits for the members, instead of awaiting its long
    /// timeout.
    void failFounding(RunningProcess helm) throws IOException {
        await("the Job runs", () -> shell("kubectl get job/kvd-founded"
                + " --output jsonpath={.status.active}").run().out().equals("1"));
        succeed("kubectl patch job/kvd-founded"
                + " --patch '{\"spec\": {\"activeDeadlineSeconds\": 1}}'");
        assertNotEquals(0, helm.awaitExit(), helm::log);
    }

    /// Deletes a pod, and keeps its replacement unscheduled until the test lets the kubelet run it.
    void takeDown(String name) throws IOException {
        kubelet.holdScheduling(name);
        succeed("kubectl delete pod " + name);
    }

    /// Runs a command under writes, and waits for the members. Prints how long that took, and the
    /// longest time without an acknowledged write.
    void runUnderWrites(String name, String line, int voters, int replicas) throws IOException {
        long from = System.nanoTime();
        succeed(line);
        awaitMembers(voters, replicas);
        long tookMs = Duration.ofNanos(System.nanoTime() - from).toMillis();
        awaitWrites();
        System.out.printf("%s: %d ms, longest gap %d ms%n", name, tookMs,
                writer.longestGap(from).toMillis());
    }

    private void awaitWrites() throws IOException {
        int enough = writer.acknowledgedKeys().size() + WRITES_PER_STEP;
        await("writes are acknowledged", () -> writer.acknowledgedKeys().size() >= enough);
    }

    /// Waits until all pods are up to date and ready, and requires that they are the only members.
    void awaitMembers(int voters, int replicas) throws IOException {
        awaitPods(voters + replicas);
        List<Member> members = members();
        assertEquals(voters + replicas, members.size(), members::toString);
        assertEquals(replicas, members.stream().filter(Member::getIsLearner).count());
    }

    /// Waits until all pods are up to date, and this many are ready.
    void awaitPods(int count) throws IOException {
        await("the pods are ready", () ->
                api.get("statefulsets").list("items").stream().allMatch(ChartCluster::isRolledOut)
                && kubelet.readyPods().size() == count);
    }

    private static boolean isRolledOut(ManifestPart set) {
        return set.number("metadata.generation") == set.number("status.observedGeneration")
                && Stream.of("status.replicas", "status.readyReplicas", "status.updatedReplicas")
                        .allMatch(count -> set.number(count) == set.number("spec.replicas"));
    }

    /// Waits until the present pod of a voter has logged a text.
    void awaitLine(int ordinal, String text) throws IOException {
        await("kvd-" + ordinal + " logs " + text, () -> {
            ScheduledPod pod = pod(ordinal);
            return pod != null && !pod.isDeleted() && pod.log().contains(text);
        });
    }

    void await(String what, Await.PolledCondition condition) throws IOException {
        try {
            Await.until(what, () -> {
                Await.pause(FakeKubelet.POLL_MS);
                return condition.isMet();
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + kubelet.logTails(), e);
        }
    }

    /// Deletes the volume of the only voter, which must then neither found nor restore a cluster.
    void requireEmptyVolumeWaits() throws IOException {
        succeed("kubectl delete pvc/data-kvd-0 pod/kvd-0");
        awaitLine(0, "the join waits");
        assertFalse(pod(0).log().contains("is permitted"), pod(0)::log);
    }

    /// Ends the writes, and requires the acknowledged ones at each member that is ready.
    void requireAllWrites() {
        writer.stop();
        assertFalse(kubelet.readyPods().isEmpty());
        for (ScheduledPod pod : kubelet.readyPods()) {
            Set<String> lost = new HashSet<>(writer.acknowledgedKeys());
            lost.removeAll(writer.keys(pod.container()));
            assertEquals(Set.of(), lost, pod.container().host());
        }
        System.out.printf("%d of %d writes acknowledged, none lost%n",
                writer.acknowledgedKeys().size(), writer.sentCount());
    }

    /// Turns authentication on, and starts the writer.
    void startWritesAsUser() throws IOException {
        node.exec(pod(0).container(), "kvsh --command-timeout=1m user add admin:" + PASSWORD)
                .requireSuccess();
        enableUsers(client(0));
        writer.start();
        awaitWrites();
    }

    /// The client is the user `tls` by its certificate, and may only use the writer's keys. The
    /// user `admin`, which must exist, gets the role `root`.
    private static void enableUsers(RpcClient client) {
        for (String name : List.of("root", "tls")) {
            callAuth(client, "UserAdd", AuthUserAddRequest.newBuilder().setName(name)
                    .setOptions(UserAddOptions.newBuilder().setNoPassword(true)));
            callAuth(client, "RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
            callAuth(client, "UserGrantRole",
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
        }
        callAuth(client, "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("admin").setRole("root"));
        callAuth(client, "RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                .setName("tls").setPerm(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(ByteString.copyFromUtf8("key/"))
                        .setRangeEnd(ByteString.copyFromUtf8("key0"))));
        callAuth(client, "AuthEnable", AuthEnableRequest.newBuilder());
    }

    private static void callAuth(RpcClient client, String method, Message.Builder request) {
        client.unary("etcdserverpb.Auth/" + method, request.build(), Empty.getDefaultInstance());
    }

    List<Member> members() {
        return client(0).unary("etcdserverpb.Cluster/MemberList",
                MemberListRequest.newBuilder().setLinearizable(true).build(),
                MemberListResponse.getDefaultInstance()).getMembersList();
    }

    /// The group of the first match, which must exist.
    static String firstGroup(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in\n" + text)).group(1);
    }

    @Override
    public void close() {
        try (api; node; writer) {
            kubelet.close();
        }
    }
}
