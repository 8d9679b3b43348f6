package kv.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

class StretchTest {

    private static void assertFound(Stretch stretch) {
        assertThrows(AssertionError.class, () -> stretch.check("<<a>>"));
    }

    @Test
    void repeatsAndNumbersThePieces() {
        assertEquals("x[[[1]]]", Stretch.text("x<<[>>1<<]>>", 9));
        assertEquals("1000000,1000001,", Stretch.text("<<{n},>>", 16));
    }

    @Test
    void acceptsALinearParser() {
        Stretch.upTo(100_000, text -> text.split(",")).check("<<a,>>");
    }

    @Test
    void findsQuadraticAllocation() {
        assertFound(Stretch.upTo(16_000, text -> {
            String rest = text;
            while (!rest.isEmpty()) {
                rest = rest.substring(1);
            }
        }));
    }

    @Test
    void findsQuadraticTime() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        assertFound(Stretch.upTo(64_000, text -> {
            long endNs = threads.getCurrentThreadCpuTime() + (long) text.length() * text.length();
            while (threads.getCurrentThreadCpuTime() < endNs) {
                Thread.onSpinWait();
            }
        }));
    }

    @Test
    void findsADeepStackAndUnexpectedRefusals() {
        assertFound(Stretch.upTo(400_000, text -> text.matches("(a|bc)*"))
                .orRefusedWith(RuntimeException.class));
        assertFound(Stretch.upTo(1_000, Integer::parseInt));
    }
}
