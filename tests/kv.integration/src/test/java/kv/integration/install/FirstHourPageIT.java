package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all commands of docs/first-hour.md, on free ports. A named pipe stands for the keyboard of
/// the first terminal.
@Tag("slow")
class FirstHourPageIT {

    private static final String START = "Start three members";
    private static final String KILL = "Kill the leader";
    private static final String UNDO = "Undo a deletion";
    private static final String RESTORE = "Lose the cluster, and restore it";
    private static final String DATA = "kvd-demo.data";
    private static final List<Integer> SHOWN_PORTS =
            List.of(12379, 12380, 12390, 22379, 22380, 22390, 32379, 32380, 32390);

    @TempDir
    Path temp;

    private PageCommands page;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        try (var ports = new ReservedPorts();
                var commands = new PageCommands("docs/first-hour.md", temp)) {
            // The roles depend on the election and the sizes on the engine, so any text may match.
            page = commands.replace("follower", "…").replace("leader", "…")
                    .replace("m3 leads", "… leads").replace("28 KiB", "…")
                    .set("ETCDCTL_COMMAND_TIMEOUT", "60s").set("ETCDCTL_DIAL_TIMEOUT", "60s");
            for (int shown : SHOWN_PORTS) {
                page.replace(":" + shown, ":" + ports.reserve());
            }
            RunningProcess demo = startDemo(ports.all());
            List<ProcessHandle> members;
            try {
                killTheLeader(demo, writeKeys(demo));
                undoADeletion();
                page.repeat(RESTORE);
                members = ProcessHandle.of(demo.pid()).orElseThrow().descendants().toList();
            } finally {
                // SIGTERM stands in for Ctrl-C, because a test that runs in the background inherits
                // an ignored SIGINT.
                demo.stop();
            }
            assertFalse(Files.exists(temp.resolve(DATA)), demo.log());
            assertEquals(List.of(), members.stream().filter(ProcessHandle::isAlive).toList());

            page.run(RESTORE);
            page.start(RESTORE).awaitReady();
            page.repeat(RESTORE);
            page.requireAllRun();
        }
    }

    @Test
    void theDemoKeepsAFolderThatItHasNotCreated() throws IOException {
        Path folder = Files.createDirectory(temp.resolve(DATA));
        assertEquals(1, ExternalCommand.of(LinkedImage.BUILT.resolve("bin/kvd-demo"))
                .inDirectory(temp).run().exitCode());
        assertTrue(Files.exists(folder));
    }

    private RunningProcess startDemo(List<Integer> ports) throws IOException {
        ExternalCommand.of("mkfifo", "keyboard").inDirectory(temp).succeed();
        return ExternalCommand.script("exec \"$1\" <>keyboard").inDirectory(temp)
                .withEnv("KVD_DEMO_PORTS",
                        ports.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .withEnv("ETCD_NAME", "real") // a member that saw this would refuse its flag --name
                .start(LinkedImage.BUILT.resolve("bin/" + page.take(START)));
    }

    /// @return the name of the leader
    private String writeKeys(RunningProcess demo) throws IOException {
        String export = page.take(START);
        demo.awaitLine("For kvsh: " + export);
        String console = find("Consoles: (\\S+)", demo.log());
        Path curl = ExternalProgram.require("curl", "curl");
        demo.await("the console responds", () -> ExternalCommand.of(curl, "-sL", "--noproxy", "*")
                .run(console).output().contains("<html"));
        page.set("ETCDCTL_ENDPOINTS", find("=(.*)", export));
        String leader = find("(m.) leads", page.repeat(START));
        page.repeat(START);
        page.repeat(START);
        return leader;
    }

    private void killTheLeader(RunningProcess demo, String leader) throws IOException {
        page.replace("/m3/", "/" + leader + "/").replace(": m3", ": " + leader).run(KILL);
        demo.awaitLine(leader + " has ended. Press Enter");
        page.repeat(KILL);
        page.repeat(KILL);
        ExternalCommand.script("echo 1<>keyboard").inDirectory(temp).succeed();
        page.repeat(KILL);
    }

    private void undoADeletion() throws IOException {
        page.run(UNDO);
        page.replace("@14 @15", find("(@\\d+ @\\d+)", page.repeat(UNDO))).run(UNDO);
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in\n" + text)).group(1);
    }
}
