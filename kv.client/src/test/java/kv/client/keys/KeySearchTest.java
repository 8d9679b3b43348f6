package kv.client.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeySearchTest {

    private final MemoryKeys keys = new MemoryKeys().put("aé=", "b=é", "c=é", "secret=é", "z=xéx")
            .put(IntStream.range(0, 500).mapToObj(i -> "k" + i + "=e").toArray(String[]::new));

    private List<String> found(boolean values) {
        var search = new KeySearch(keys,
                KeyRange.prefix(ByteString.EMPTY).request().setKeysOnly(!values).build(),
                SearchText.matcher(ByteString.copyFromUtf8("é"), false, false),
                ByteString.copyFromUtf8("secret")::equals);
        List<String> found = new ArrayList<>();
        while (search.hasMore()) {
            search.next(2).forEach(key -> found.add(key.toStringUtf8()));
        }
        assertEquals(505, search.searchedCount());
        return found;
    }

    @Test
    void searchesEachKeyOnceAndNoHiddenValue() {
        assertEquals(List.of("aé"), found(false));
        assertEquals(List.of("aé", "b", "c", "z"), found(true));
    }

    @Test
    void theMatcherSeesNeitherAHiddenNorAnUnreadValue() {
        for (boolean hidden : List.of(true, false)) {
            List<String> seen = new ArrayList<>();
            new KeySearch(keys, KeyRange.key(ByteString.copyFromUtf8("secret")).request()
                    .setKeysOnly(!hidden).build(), bytes -> !seen.add(bytes.toStringUtf8()),
                    key -> hidden).next(1);
            assertEquals(List.of("secret"), seen);
        }
    }

    @Test
    void stopsWithinAPageWhenTheTimeIsUp() {
        var search = new KeySearch(keys, KeyRange.prefix(ByteString.EMPTY).request().build(),
                bytes -> true, key -> false);
        search.next(100, () -> true);
        assertEquals(List.of(ByteString.copyFromUtf8("b")), search.next(100, () -> true));
    }
}
