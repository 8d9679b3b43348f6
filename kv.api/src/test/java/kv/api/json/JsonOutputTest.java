package kv.api.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// Compares the text with that of Gson.
class JsonOutputTest {

    private static final long SEED = Long.getLong("kvd.seed", 1);
    private static final String RARE = "\"\\<>&\u007f\u2027\u2028\u2029\ud83d\ude00\uffff";

    static String randomText(Random random) {
        var text = new StringBuilder();
        for (int left = random.nextInt(40); left > 0; left--) {
            text.append(switch (random.nextInt(4)) {
                case 0 -> RARE.charAt(random.nextInt(RARE.length()));
                case 1 -> (char) random.nextInt();
                default -> (char) random.nextInt(128);
            });
        }
        return text.toString();
    }

    @Test
    void escapesStrings() {
        var random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            String text = randomText(random);
            String expected = new JsonPrimitive(text).toString();
            assertArrayEquals(expected.getBytes(UTF_8),
                    JsonOutput.of(random.nextInt(60)).value(text).take(), expected);
            assertArrayEquals(expected.replace("<", "\\u003c").replace(">", "\\u003e")
                            .replace("&", "\\u0026").getBytes(UTF_8),
                    JsonOutput.htmlSafe(0).value(text).take(), expected);
        }
    }

    @Test
    void aStringWithManyEscapesCostsInProportion() {
        Stretch.upTo(1 << 18, text -> JsonOutput.of(0).value(text))
                .check("<<abc\">>", "<<\n>>", "<<a\u2028>>");
    }

    @Test
    void writesNumbersOfEveryLength() {
        List<Long> numbers = new ArrayList<>(List.of(Long.MIN_VALUE, Long.MAX_VALUE, 1L << 31));
        for (int digits = 0; digits <= 18; digits++) {
            numbers.add(Long.valueOf("1" + "0".repeat(digits)));
        }
        for (long number : numbers) {
            for (long near : new long[] {number - 1, number, -number}) {
                assertEquals(Long.toString(near),
                        new String(JsonOutput.of(0).value(near).take(), UTF_8));
            }
        }
    }

    @Test
    void cutsALongTextBeforeCommas() {
        List<String> pieces = new ArrayList<>();
        JsonOutput json = JsonOutput.inPieces(0, piece -> pieces.add(new String(piece, UTF_8)));
        var expected = new JsonArray();
        json.beginArray();
        for (int i = 0; i < 10_000; i++) {
            json.value("é" + i);
            expected.add("é" + i);
        }
        pieces.add(new String(json.endArray().take(), UTF_8));

        assertEquals(expected.toString(), String.join("", pieces));
        assertTrue(pieces.stream().allMatch(piece -> piece.length() < 10_000));
        assertTrue(pieces.stream().skip(1).allMatch(piece -> piece.startsWith(",")));
    }
}
