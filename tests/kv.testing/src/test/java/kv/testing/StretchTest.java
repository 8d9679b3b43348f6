package kv.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
        assertFound(Stretch.upTo(40_000, text -> {
            String rest = text;
            while (!rest.isEmpty()) {
                rest = rest.substring(1);
            }
        }));
    }

    @Test
    void findsQuadraticTime() {
        assertFound(Stretch.upTo(80_000, text -> text.replaceFirst("a+b", "")));
    }

    @Test
    void findsADeepStackAndUnexpectedRefusals() {
        assertFound(Stretch.upTo(400_000, text -> text.matches("(a|bc)*"))
                .orRefusedWith(RuntimeException.class));
        assertFound(Stretch.upTo(1_000, Integer::parseInt));
    }
}
