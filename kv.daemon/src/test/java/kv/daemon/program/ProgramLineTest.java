package kv.daemon.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.client.run.RunScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramLineTest {

    private static final List<ProgramFlag> FLAGS = List.of(
            new ProgramFlag("listen-addr", Kind.TEXT, "127.0.0.1:23790", "listen address"),
            new ProgramFlag("endpoints", Kind.WORDS, "127.0.0.1:2379", "endpoints"),
            new ProgramFlag("insecure", Kind.SWITCH, "false", "accept everything"),
            new ProgramFlag("retry-delay", Kind.DURATION, "1m0s", "delay"),
            new ProgramFlag("max-bytes", Kind.NUMBER, "0", "size"),
            new ProgramFlag("ttl", Kind.NUMBER, "0", "seconds"),
            new ProgramFlag("streams", Kind.COUNT, "5", "streams"));

    private static ProgramValues read(String... arguments) {
        return ProgramLine.read(FLAGS, List.of(arguments)).orElseThrow();
    }

    @Test
    void readsValuesInAllForms() {
        ProgramValues values = read("--listen-addr", "a:1", "--endpoints=x:1,y:2", "--endpoints",
                "z:3", "ignored", "--insecure", "--retry-delay=5s", "--ttl=-1");
        assertEquals("a:1", values.text("listen-addr"));
        assertEquals(List.of("x:1", "y:2", "z:3"), values.words("endpoints"));
        assertTrue(values.isOn("insecure"));
        assertEquals(Duration.ofSeconds(5), values.duration("retry-delay"));
        assertEquals(-1, values.number("ttl"));
        assertEquals(5, values.number("streams"));
    }

    @Test
    void onlySizesTakeUnits() {
        assertEquals(4 << 20, read("--max-bytes=4MiB").number("max-bytes"));
        assertEquals(-1, read("--max-bytes=-1").number("max-bytes"));
        assertThrows(BadProgramLine.class, () -> read("--ttl=5m"));
    }

    @Test
    void anEmptyListHasNoWords() {
        assertEquals(List.of(), read("--endpoints=").words("endpoints"));
    }

    @Test
    void showsTheHelpForItsFlag() {
        assertEquals(Optional.empty(), ProgramLine.read(FLAGS, List.of("--insecure", "-h")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --nope               | unknown flag: --nope
            --endpoint=x         | unknown flag: --endpoint~Did you mean --endpoints?
            -x                   | unknown shorthand flag: 'x' in -x
            --listen-addr        | flag needs an argument: --listen-addr
            --retry-delay=5      | invalid argument "5" for "--retry-delay" flag: \
            time: missing unit in duration "5"~Use a duration without days, such as 30s or 24h.
            --max-bytes=1,5g     | invalid argument "1,5g" for "--max-bytes" flag: \
            strconv.ParseInt: parsing "1,5g": invalid syntax~\
            Use a whole number of bytes, or a size such as 4MiB.
            --ttl=60s            | invalid argument "60s" for "--ttl" flag: \
            strconv.ParseInt: parsing "60s": invalid syntax~\
            Use a whole number of seconds, such as 60.
            --streams=-1         | invalid argument "-1" for "--streams" flag: \
            strconv.ParseUint: parsing "-1": invalid syntax
            --insecure=maybe     | invalid argument "maybe" for "--insecure" flag: \
            strconv.ParseBool: parsing "maybe": invalid syntax
            """, quoteCharacter = '`')
    void refusesInvalidArgumentsInTheWordsOfEtcd(String argument, String message) {
        assertEquals(message.replace('~', '\n'),
                assertThrows(BadProgramLine.class, () -> read(argument)).getMessage());
    }

    @Test
    void onlyTheScriptRunSuppliesEndpointsAndFlagsWin() {
        var run = new RunScript(Map.of("KVD_RUN", "1", "ETCDCTL_ENDPOINTS", "a:1"));
        var leftover = new RunScript(Map.of("ETCDCTL_ENDPOINTS", "a:1"));

        assertEquals("a:1", read().under(run).text("endpoints"));
        assertEquals("b:1", read("--endpoints=b:1").under(run).text("endpoints"));
        assertEquals("127.0.0.1:2379", read().under(leftover).text("endpoints"));
    }
}
