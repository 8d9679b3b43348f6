package kv.plugin.protocol.gateway.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class JsonObjectSplitterTest {

    private static final List<String> PARTS = List.of("{}", "\n", "{\"a\":{\"b\":[{},{}]}}",
            "{\"}\":\"{\"}", "{\"a\":\"\\\"}\"}", "{\"a\":\"\\\\\"}", "}", "\"");

    @Test
    void returnsEachObjectAsSoonAsItIsComplete() {
        long seed = Long.getLong("kvd.seed", 1);
        var random = new Random(seed);
        var text = new StringBuilder();
        var ends = new TreeSet<>(List.of(0));
        for (int i = 0; i < 2_000; i++) {
            ends.add(text.append(PARTS.get(random.nextInt(PARTS.size()))).length());
        }
        byte[] body = text.toString().getBytes(UTF_8);
        var splitter = new JsonObjectSplitter();
        for (int from = 0; from < body.length;) {
            int to = Math.min(body.length, from + 1 + random.nextInt(20));
            assertEquals(text.substring(ends.floor(from), ends.floor(to)),
                    new String(splitter.add(Arrays.copyOfRange(body, from, to)), UTF_8),
                    "seed " + seed);
            assertEquals(to - ends.floor(to), splitter.bufferedBytes());
            from = to;
        }
    }
}
