package kv.fuzz.rig;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.System.Logger.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenFaultsTest {

    private static final System.Logger LOG = System.getLogger(HiddenFaultsTest.class.getName());

    private interface Parser {
        void parse() throws InterruptedException;
    }

    private record Accepting(Parser parser) implements Target {
        @Override
        public List<byte[]> seeds() {
            return List.of();
        }

        @Override
        public boolean accepts(byte[] input) throws InterruptedException {
            parser.parse();
            return true;
        }
    }

    private static boolean run(Parser parser) throws Exception {
        try (var faults = new HiddenFaults()) {
            return faults.run(new Accepting(parser), new byte[0]);
        }
    }

    @Test
    void aWarningIsAFaultOnlyWithAStackTrace() throws Exception {
        assertTrue(run(() -> LOG.log(Level.WARNING, "refused")));
        assertThrows(AssertionError.class,
                () -> run(() -> LOG.log(Level.WARNING, "failed", new Exception())));
    }

    @Test
    void anErrorIsAFault() {
        assertThrows(AssertionError.class, () -> run(() -> LOG.log(Level.ERROR, "failed")));
    }

    @Test
    void anUncaughtExceptionIsAFault() {
        assertThrows(AssertionError.class, () -> run(() -> Thread.startVirtualThread(() -> {
            throw new IllegalStateException();
        }).join()));
    }

    @Test
    void aBufferThatIsNotReleasedIsAFault() {
        var wire = new Wire();
        wire.buffer(new byte[1]);
        assertThrows(AssertionError.class, wire::close);
    }
}
