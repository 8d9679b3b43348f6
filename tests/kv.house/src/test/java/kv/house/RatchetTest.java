package kv.house;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatchetTest {

    private final Ratchet ratchet = new Ratchet("fields", "", List.of("fields A 15", "types B 30"));

    @Test
    void acceptsTheSizeOfTheException() {
        ratchet.check("A", 15, 12);

        assertDoesNotThrow(ratchet::assertMet);
    }

    @ParameterizedTest
    @CsvSource({
        "A, 16, A: 16 > 15",
        "A, 14, A: has shrunk; write 14 in ratchet.txt",
        "A, 12, A: needs no exception; delete its line in ratchet.txt",
        "B, 12, A: needs no exception; delete its line in ratchet.txt"})
    void rejectsGrowthAndObsoleteExceptions(String place, int size, String message) {
        ratchet.check(place, size, 12);

        assertEquals(message,
                assertThrows(AssertionError.class, ratchet::assertMet).getMessage().strip());
    }

    @Test
    void rejectsAnUnknownRule() {
        assertThrows(IllegalArgumentException.class,
                () -> new Ratchet("fields", "", List.of("field A 15")));
    }
}
