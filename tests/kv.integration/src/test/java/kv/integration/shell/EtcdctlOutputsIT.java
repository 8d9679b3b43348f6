package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.harness.CommandResult;
import kv.harness.HostedMember;
import kv.integration.shell.RecordedCommand.Mask;
import kv.integration.wire.RecordedLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares outputs, errors and exit codes of kvsh with those that etcdctl 3.7.1 had with etcd
/// 3.7.1. `differences.tsv` lists the commands that differ on purpose.
@Tag("slow")
class EtcdctlOutputsIT {

    private static final Path RECORDED =
            Path.of(System.getProperty("kvd.root"), "tests/golden/etcdctl");

    @TempDir
    private static Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"kv", "txn", "compact", "lease", "auth", "member"})
    void printsWhatEtcdctlPrints(String scene) throws IOException {
        List<Mask> masks = read("masks", Mask.class);
        List<String> intended = Files.readAllLines(RECORDED.resolve("differences.tsv"));
        List<String> wrong = new ArrayList<>();
        try (var server = HostedMember.start(directory.resolve(scene), "--bcrypt-cost=4",
                        "--feature-gates=CompactHashCheck=true", // for hashkv of compactions
                        "--name=m1", "--initial-cluster=m1=http://127.0.0.1:0");
                EmbeddedKvsh kvsh = new EmbeddedKvsh()) {
            String endpoint = server.clientUrl().getAuthority();
            Map<String, String> variables = new HashMap<>(Map.of("EP", endpoint, "EP1", endpoint,
                    "PEERADDR1", endpoint, "DIR", directory.toString()));
            for (RecordedCommand command : read(scene, RecordedCommand.class)) {
                CommandResult actual = command.comparable(command.run(kvsh, variables), masks);
                CommandResult expected = command.comparable(command.expected(variables), masks);
                String allowed = intended.stream().filter(line -> line.contains(command.id()))
                        .map(line -> line.split("\t")[0]).findFirst().orElse("nothing");
                if (!difference(expected, actual).equals(allowed)) {
                    wrong.add(command.id() + " " + command.args() + "\n  etcdctl: " + expected
                            + "\n  kvsh:    " + actual);
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    private static String difference(CommandResult expected, CommandResult actual) {
        if (expected.exitCode() != actual.exitCode() || !expected.out().equals(actual.out())) {
            return "result";
        }
        return expected.err().equals(actual.err()) ? "nothing" : "error";
    }

    private static <T> List<T> read(String name, Class<T> type) throws IOException {
        Gson gson = new Gson();
        return RecordedLines.read(RECORDED.resolve(name + ".jsonl")).stream()
                .map(line -> gson.fromJson(line, type)).toList();
    }
}
