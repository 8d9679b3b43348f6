package kv.shell.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SpreadsheetFormulasTest {

    private static final String CHARACTERS = "ab ,\";\t\r\n\0-=+@\uff0d\uff1d\uff0b\uff20";

    @Test
    void marksEveryFormulaInRandomCells() {
        var random = new Random(Long.getLong("kvd.seed", 1));
        for (int i = 0; i < 20_000; i++) {
            var cell = new StringBuilder();
            random.ints(random.nextInt(7), 0, CHARACTERS.length())
                    .forEach(at -> cell.append(CHARACTERS.charAt(at)));
            assertEquals(cell.toString().replaceAll(
                            "(^|[;\t\r\n])(?=[ \"]*[-=+@\uff0d\uff1d\uff0b\uff20])", "$1'"),
                    SpreadsheetFormulas.asText(cell.toString()));
        }
    }
}
