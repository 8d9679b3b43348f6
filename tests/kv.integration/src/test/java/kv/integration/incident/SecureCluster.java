package kv.integration.incident;

import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.integration.program.Await;
import kv.integration.program.ClusterMember;
import kv.integration.program.TestCertificate;
import kv.integration.wire.Rpc;

/// The members m1 to m3, with TLS between them and for clients. m1 has a console.
final class SecureCluster implements AutoCloseable {

    static final int QUOTA_BYTES = 12 << 20;

    private static final Pattern CONSOLE = Pattern.compile("\"console\":\\[\"(\\S+): ");

    private final Path folder;
    private final TestCertificate certificate;
    private final List<ClusterMember> members = new ArrayList<>();

    SecureCluster(Path folder) throws IOException {
        this.folder = folder;
        certificate = TestCertificate.create(folder, "member", "CN=member");
        for (String name : List.of("m1", "m2", "m3")) {
            members.add(ClusterMember.kvd(name, folder));
        }
    }

    ClusterMember member(int number) {
        return members.get(number - 1);
    }

    /// Starts members, and waits until they serve clients.
    void start(int... numbers) throws IOException {
        launch(numbers);
        for (int number : numbers) {
            Await.until("m" + number + " has started", () -> log(number).contains("start-up plan"));
        }
    }

    private void launch(int... numbers) throws IOException {
        String pem = certificate.certificate().toString();
        String key = certificate.key().toString();
        for (int number : numbers) {
            ClusterMember member = member(number);
            List<String> flags = new ArrayList<>(List.of(
                    "--listen-client-urls", secure(member.client()),
                    "--advertise-client-urls", secure(member.client()),
                    "--listen-peer-urls", secure(member.peer()),
                    "--initial-advertise-peer-urls", secure(member.peer()),
                    "--initial-cluster", secure(ClusterMember.initialCluster(members)),
                    "--cert-file", pem, "--key-file", key,
                    "--peer-cert-file", pem, "--peer-key-file", key, "--peer-trusted-ca-file", pem,
                    "--bcrypt-cost=4", "--auth-token-ttl=3600", "--election-timeout=2000",
                    "--quota-backend-bytes=" + QUOTA_BYTES));
            if (number == 1) {
                flags.add("--listen-admin-urls=https://127.0.0.1:0");
            }
            Files.deleteIfExists(folder.resolve(member.name() + ".log"));
            member.start(flags.toArray(String[]::new));
        }
    }

    private static String secure(Object urls) {
        return urls.toString().replace("http:", "https:");
    }

    /// The flags with which kvsh reaches all members. m1 is the last, because it never fails.
    String clientFlags() {
        return "--cacert " + certificate.certificate() + " --endpoints " + members.reversed()
                .stream().map(member -> secure(member.client())).collect(Collectors.joining(","));
    }

    String url(int number) {
        return secure(member(number).client());
    }

    /// Creates a client of one member.
    Rpc connect(int number) throws IOException {
        URI url = member(number).client();
        return new Rpc(NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(certificate.certificate().toFile()).build())
                .maxInboundMessageSize(QUOTA_BYTES).build(), 30);
    }

    URI console() throws IOException {
        return URI.create(CONSOLE.matcher(log(1)).results().findFirst().orElseThrow().group(1));
    }

    private String log(int number) throws IOException {
        return Files.readString(folder.resolve(member(number).name() + ".log"));
    }

    @Override
    public void close() {
        members.forEach(ClusterMember::close);
    }
}
