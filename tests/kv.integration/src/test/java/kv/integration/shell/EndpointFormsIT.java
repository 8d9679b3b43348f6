package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.harness.ExternalCommand;
import kv.harness.HostedMember;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Writes the endpoint of a member on 127.0.0.1 in many forms. kvsh must reach the member with
/// exactly the forms that work in etcdctl 3.7.1.
@Tag("long")
class EndpointFormsIT {

    private static final Path RECORD = ExpectedResults.FOLDER.resolve("endpoints.tsv");
    private static final List<String> HOSTS =
            List.of("127.0.0.1", "localhost", "", "0.0.0.0", "[127.0.0.1]", "[::ffff:127.0.0.1]");
    private static final List<String> SHAPES = List.of("HOST:PORT", "http://HOST:PORT",
            "HTTP://HOST:PORT/", "http://ann:secret@HOST:PORT", "http://HOST:PORT/v3?a=b#c",
            "HOST:0PORT", "tcp://HOST:PORT", "https://HOST:PORT");
    /// Two commands: the first uses any one endpoint, and the second calls each endpoint.
    private static final List<String> COMMANDS = List.of("get k", "endpoint status");

    @TempDir
    private Path folder;

    /// Runs a client, and returns its exit code.
    @FunctionalInterface
    private interface Client {
        int run(List<String> words) throws IOException;
    }

    @Test
    void kvshTakesTheFormsOfEtcdctl() throws IOException {
        try (var member = HostedMember.start(folder); var kvsh = new EmbeddedKvsh()) {
            assertRecorded(outcomes(member.clientUrl(),
                    words -> kvsh.run(words, Map.of(), "").exitCode()));
        }
    }

    /// With `-Dkvd.rewrite=true`, this test rewrites the file of recorded results.
    @Test
    @Tag("newer-etcd")
    void etcdctlDoesWhatIsRecorded() throws IOException {
        ServerProgram etcd = ServerProgram.givenEtcd().orElse(null);
        assumeTrue(etcd != null, "needs -Dkvd.etcd=PATH");
        ExternalCommand etcdctl =
                ExternalCommand.of(etcd.path().resolveSibling("etcdctl"), "--command-timeout=2s")
                        .withoutEnv("ETCDCTL_.*|(?i).*_proxy");
        try (ProcessMember member = ProcessMember.of(etcd, folder).start()) {
            List<String> lines =
                    outcomes(member.clientUrl(), words -> etcdctl.run(words).exitCode());
            if (Boolean.getBoolean("kvd.rewrite")) {
                Files.write(RECORD, lines);
            }
            assertRecorded(lines);
        }
    }

    private static void assertRecorded(List<String> lines) throws IOException {
        List<String> recorded = Files.readAllLines(RECORD);
        assertEquals(List.of(), lines.stream().filter(line -> !recorded.contains(line)).toList());
    }

    private static List<String> outcomes(URI member, Client client) throws IOException {
        List<String> lines = new ArrayList<>();
        List<String> forms = SHAPES.stream()
                .flatMap(shape -> HOSTS.stream().map(host -> shape.replace("HOST", host))).toList();
        for (String form : forms) {
            for (String command : COMMANDS) {
                int code = client.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(
                        "--endpoints=" + form.replace("PORT", "" + member.getPort()))).toList());
                lines.add(form + "\t" + command + "\t" + (code == 0 ? "works" : "fails"));
            }
        }
        return lines;
    }
}
