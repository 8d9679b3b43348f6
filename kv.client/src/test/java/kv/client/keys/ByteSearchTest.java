package kv.client.keys;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ByteSearchTest {

    private static String text(Random random, int maxLength) {
        return random.ints(random.nextInt(maxLength), 0, 2).mapToObj(Integer::toString)
                .collect(Collectors.joining());
    }

    @Test
    void agreesWithContains() {
        var random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            String wanted = text(random, 8);
            String text = text(random, 30);
            assertEquals(text.contains(wanted),
                    new ByteSearch(copyFromUtf8(wanted)).test(copyFromUtf8(text)),
                    wanted + " in " + text);
        }
    }
}
