package kv.promises;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Scripts, service units, probes and dashboards for a released version must work with this one.
/// The lists contain what any released image offered. `-Dkvd.record=true` adds what the image in
/// `-Dkvd.image` offers.
@Timeout(180)
class ReleasedSurfaceIT {

    private static final String ANY_PORT = "http://127.0.0.1:0";

    private static List<String> recorded(String list) throws IOException {
        return Released.lines("surface/" + list + ".txt");
    }

    private static void compare(String list, SortedSet<String> offered) throws IOException {
        Released.assertOffered("surface/" + list + ".txt", offered);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flags", "former-flags", "unset-flags", "join-flags"})
    void flagsAreAccepted(String list) throws IOException {
        ExternalCommand kvd = LinkedImage.BUILT.kvd().with(recorded(list), "--version");

        kvd.succeed();
        assertEquals(2, kvd.run("--no-flag-at-all").exitCode());
    }

    /// The server logs which environment variables it uses, and then fails to start because of its
    /// data directory.
    @ParameterizedTest
    @ValueSource(strings = {"flags", "former-flags", "unset-flags", "join-flags"})
    void environmentVariablesAreUsed(String list, @TempDir Path folder) throws IOException {
        Map<String, String> environment = variables(list);
        String file = Files.createFile(folder.resolve("file")).toString();
        environment.put("ETCD_DATA_DIR", file);
        CommandResult start = LinkedImage.BUILT.kvd().withEnv(environment).run();
        assertEquals(1, start.exitCode(), start.output());
        List<String> unused = environment.keySet().stream().sorted()
                .filter(name -> !start.output().contains("\"variable-name\":\"" + name + '"'))
                .toList();
        assertEquals(List.of(), unused, start.output());
    }

    /// Returns the environment variables of all flags with a value. Names with a dot are omitted,
    /// because shells cannot set them.
    private static Map<String, String> variables(String list) throws IOException {
        return recorded(list).stream().map(flag -> flag.substring(2).split("=", 2))
                .filter(flag -> !flag[1].isEmpty() && !flag[0].contains("."))
                .collect(Collectors.toMap(flag -> "ETCD_"
                        + flag[0].toUpperCase(Locale.ROOT).replace('-', '_'),
                        flag -> flag[1], (one, _) -> one, HashMap::new));
    }

    /// With `--debug`, the shell prints the values that it uses in the form of variables.
    @Test
    void shellVariablesAreUsed() throws IOException {
        List<String> variables = recorded("kvsh-variables");
        Map<String, String> environment = variables.stream().map(line -> line.split("="))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
        String output = LinkedImage.BUILT.kvsh().withEnv(environment).run("version").output();
        // Lists are printed in brackets.
        List<String> used = output.replaceAll("[\\[\\]]", "").lines().toList();
        assertEquals(List.of(), variables.stream().filter(line -> !used.contains(line)).toList(),
                output);
    }

    @Test
    void pathsAndMetricsAreServed(@TempDir Path folder) throws Exception {
        HostFeature.PROC.ifMissing(Assumptions::abort);
        try (ProcessMember server = ProcessMember.kvd(folder.resolve("data")).start(
                "--listen-metrics-urls", ANY_PORT, "--listen-admin-urls", ANY_PORT,
                "--enable-v2", "--enable-pprof")) {
            server.rpc().put("key", "value");
            assertEquals("value", server.rpc().get("key"));
            assertAll(
                    () -> compare("paths", Surface.paths(server, recorded("paths"))),
                    () -> compare("console-api", Surface.consoleCalls(server)),
                    () -> compare("metrics", Surface.metrics(server)));
        }
    }

    @Test
    void theChartHasItsValues() throws IOException {
        Path file = Path.of(System.getProperty("kvd.root"), "jlink/deploy/chart/values.yaml");
        Object values =
                new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file));
        compare("chart-values", Surface.fields("Values", new Gson().toJsonTree(values)));
    }

    @Tag("long")
    @Test
    void commandsHaveTheirOptions() throws IOException {
        SortedSet<String> shell = commands("kvsh-options");
        assertTrue(shell.contains("lease grant"));
        compare("kvsh-options", Surface.shellOptions(shell, Map.of()));
        compare("kvsh-words", Surface.shellWords());
        compare("kvd-options", Surface.serverOptions(commands("kvd-options")));
    }

    @Test
    void interactiveShellHasItsOwnCommands(@TempDir Path home) throws IOException {
        Map<String, String> interactive =
                Map.of("KVSH_JVM_OPTS", "-Dkvsh.terminal=true", "HOME", home.toString());
        compare("kvsh-job-options",
                Surface.shellOptions(commands("kvsh-job-options"), interactive));
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "-h", "completion bash", "completion zsh",
        "completion fish", "completion powershell", "check --help", "plugins --help"})
    void commandsWithoutOptionsSucceed(String command) throws IOException {
        LinkedImage.BUILT.kvd().succeed(List.of(command.split(" ")));
    }

    /// The steps that `kvd init` prints depend on these exit codes.
    @Test
    void configurationIsCheckedFromTheInput() throws IOException {
        ExternalCommand check = LinkedImage.BUILT.kvd().with("check-config", "--stdin");
        check.withInput("max-txn-ops: 200\n").succeed();
        assertEquals(1, check.withInput("max-txn-ops: many\n").run().exitCode());
    }

    private static SortedSet<String> commands(String list) throws IOException {
        return recorded(list).stream().map(line -> line.substring(0, line.lastIndexOf(' ')))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
