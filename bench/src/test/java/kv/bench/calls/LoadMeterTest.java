package kv.bench.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kv.bench.process.CpuSample;
import kv.bench.process.ProcessCosts;
import org.junit.jupiter.api.Test;

class LoadMeterTest {

    private final AtomicLong picks = new AtomicLong(-3);
    private final List<Client> clients =
            List.of(new Client(null, 0, picks), new Client(null, 1, picks));

    @Test
    void onlyTheTimeOfLivingCompilersIsLeftOut() {
        var before = new CpuSample(1_000, Map.of("stays", 100L, "ends", 200L));
        var after = new CpuSample(1_500, Map.of("stays", 130L, "begins", 20L));
        assertEquals(450, after.workNsSince(before));
    }

    @Test
    void theCompilersOfAJvmAreAPartOfItsCpuTime() {
        var own = new ProcessCosts(ProcessHandle.current().pid());
        Map<String, Long> compilers = own.compilerNanos();
        assertFalse(compilers.isEmpty());
        assertTrue(compilers.size() < own.threadNanos().size());
        assertTrue(compilers.values().stream().reduce(0L, Long::sum) < own.cpuNanos());
    }

    @Test
    void theClientsPickNoRangeAgainBeforeAllOthers() {
        KeySet keys = new Inputs(1).large();
        assertEquals(List.of(0, 1000, 2000, 3000, 4000), IntStream.range(0, 5)
                .mapToObj(call -> clients.get(call % 2).pick(keys, 1000)).sorted().toList());
    }

    @Test
    void eachClientCallsAtLeastOnce() throws Exception {
        assertEquals(2, LoadMeter.repeat(Load.small("a/b", _ -> { }), clients, Duration.ZERO));
    }

    @Test
    void oneWrongResponseFailsTheRow() {
        Load load = Load.small("a/b", client -> Checks.require(client.number() == 0, "a value"));
        assertTrue(assertThrows(IOException.class,
                () -> LoadMeter.repeat(load, clients, Duration.ZERO)).getMessage()
                .endsWith("the response lacks a value"));
    }
}
