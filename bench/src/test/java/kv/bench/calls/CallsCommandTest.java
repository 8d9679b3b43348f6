package kv.bench.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CallsCommandTest {

    private final StringWriter printed = new StringWriter();

    @Test
    void eachRowHasANameOfItsOwnThatAFileOfResultsCanHold() {
        assertEquals(0, execute("--list"));
        List<String> names = printed.toString().lines().toList();
        assertEquals(names.stream().distinct().filter(name -> name.matches("[\\w/-]+")).toList(),
                names);
        assertEquals(List.of("gateway", "grpc-proxy", "grpc", "http", "json", "kvsh", "snapshot",
                "v2", "websocket"), names.stream().map(name -> name.split("/")[0]).distinct()
                        .toList());
    }

    @Test
    void noRowReadsStoredValuesAfterTheyWereReplaced() {
        assertEquals("grpc/swap-4KB/stored", new ServerTrials(new Inputs(1), null).memberLoads()
                .stream().filter(load -> load.stage() == Load.Stage.STORED).toList().getLast()
                .name());
    }

    @Test
    void aPatternEndsAtASlash() {
        assertEquals(0, execute("--list", "--only=grpc/hashkv,grpc/get-4KB,g*y/new*"));
        assertEquals(List.of("gateway/new-connection", "grpc/get-4KB", "grpc/get-4KB/stored",
                "grpc/hashkv"), printed.toString().lines().toList());
    }

    @Test
    void aMisspelledRowIsRefusedBeforeAnythingRuns() {
        assertEquals(2, execute("--only=json,grpc/gte"));
        assertTrue(printed.toString().startsWith("no row matches grpc/gte:"), printed::toString);
    }

    private int execute(String... arguments) {
        var out = new PrintWriter(printed, true);
        return new CommandLine(new CallsCommand()).setOut(out).setErr(out).execute(arguments);
    }
}
