package kv.daemon.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.spi.program.ProgramFlags;
import kv.api.spi.program.ProgramHost;
import kv.api.spi.program.ProgramProvider;
import org.junit.jupiter.api.Test;

class ProgramHelpTest {

    private static final class Sample implements ProgramProvider {

        @Override
        public String name() {
            return "sample";
        }

        @Override
        public String summary() {
            return "start the sample";
        }

        @Override
        public List<ProgramFlag> flags() {
            return List.of(
                    new ProgramFlag("retry-delay", Kind.DURATION, "1m0s", "time between attempts"),
                    new ProgramFlag("endpoints", Kind.WORDS, "127.0.0.1:2379", "where to go"),
                    new ProgramFlag("insecure", Kind.SWITCH, "false", "accept everything"));
        }

        @Override
        public void start(ProgramFlags flags, ProgramHost host) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void listsFlagsByNameWithTheirDefaults() {
        assertEquals("""
                start the sample

                Usage:
                  kvd sample start [flags]

                Flags:
                      --endpoints strings      where to go (default [127.0.0.1:2379])
                  -h, --help                   help for start
                      --insecure               accept everything
                      --retry-delay duration   time between attempts (default 1m0s)
                """, ProgramHelp.start(new Sample()));
    }
}
