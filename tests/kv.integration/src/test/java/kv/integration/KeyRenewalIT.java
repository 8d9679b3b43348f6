package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends many times the limit of a TLS key in both directions between Java's TLS, BoringSSL and Go.
/// The limit is lowered from 128 GiB to 16 KiB.
@Tag("long")
class KeyRenewalIT {

    private static final String VALUE = "v".repeat(1_400_000);
    private static final int ROUNDS = 3;

    @TempDir
    private Path folder;
    private PemCertificate certificate;
    private Path limits;

    @BeforeEach
    void writeFiles() throws IOException {
        certificate = PemCertificate.selfSigned(folder.resolve("own.pem"), "/CN=own");
        limits = Files.writeString(
                folder.resolve("limits"), "jdk.tls.keyLimits=AES/GCM/NoPadding KeyUpdate 2^14");
    }

    @Test
    void clientsAndPeersStayConnected() throws IOException {
        try (var cluster = new ProcessCluster(folder).add(2, ServerProgram.KVD)) {
            // The check of named cipher suites is the earliest use of Java's TLS.
            secure(cluster.member(1), "java").with("--cipher-suites",
                    "TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
            secure(cluster.member(2), "boringssl");
            for (ProcessMember member : cluster.start().members()) {
                putAndGet(ServerProgram.etcdctl(member.clientUrl()));
            }
            assertFalse(cluster.logs().contains("lost TCP streaming"), cluster::logs);
        }
    }

    @Test
    void theGrpcProxyAndKvshStayConnected() throws IOException {
        try (var member = secure(ProcessMember.kvd(folder.resolve("m")), "boringssl").start();
                RunningProcess proxy = withLowLimit(LinkedImage.BUILT.kvd()).start(
                        "grpc-proxy", "start", "--listen-addr", "127.0.0.1:0",
                        "--endpoints", member.clientUrl(), "--cacert", certificate.file(),
                        "--cert-file", certificate.file(), "--key-file", certificate.keyFile())) {
            putAndGet(ServerProgram.etcdctl(
                    "https://" + proxy.awaitUrl("started gRPC proxy").getAuthority()));
            putAndGet(withLowLimit(LinkedImage.BUILT.kvsh()).with("--endpoints", member.clientUrl(),
                    "--dial-timeout=30s", "--command-timeout=30s"));
        }
    }

    private void putAndGet(ExternalCommand client) throws IOException {
        ExternalCommand trusting = client.with("--cacert", certificate.file());
        for (int round = 0; round < ROUNDS; round++) {
            trusting.withInput(VALUE).succeed("put", "key");
        }
        assertEquals(VALUE.length(),
                trusting.succeed("get", "key", "--print-value-only").strip().length());
    }

    private ProcessMember secure(ProcessMember member, String provider) {
        return member.withTls(certificate).with("--tls-provider", provider)
                .launchedBy(this::withLowLimit);
    }

    private ExternalCommand withLowLimit(ExternalCommand program) {
        String options = "-Djava.security.properties=" + limits + " -Dkvd.tls.provider=java";
        return program.withJvmOptions(options).withEnv("KVSH_JVM_OPTS", options);
    }
}
