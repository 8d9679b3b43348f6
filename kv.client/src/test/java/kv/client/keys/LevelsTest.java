package kv.client.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import org.junit.jupiter.api.Test;

class LevelsTest {

    private static Levels levels(KeySpace keys, String prefix, String separator) {
        return new Levels(keys, ByteString.copyFromUtf8(prefix),
                new Separator(ByteString.copyFromUtf8(separator)), 0);
    }

    private static List<String> names(KeySpace keys, String prefix, String separator) {
        List<String> names = new ArrayList<>();
        levels(keys, prefix, separator)
                .forEachRemaining(level -> names.add(level.name().toStringUtf8()));
        return names;
    }

    @Test
    void skipsTheKeysOfLowerLevels() {
        MemoryKeys keys = new MemoryKeys().put(IntStream.range(0, 9_000)
                .mapToObj(i -> "/a/" + "xyz".charAt(i % 3) + "/" + i + "=").toArray(String[]::new));
        assertEquals(List.of("/a/x/", "/a/y/", "/a/z/"), names(keys, "/a/", "/"));
        assertTrue(keys.ranges() <= 4, "reads: " + keys.ranges());
        Levels levels = levels(keys, "/a/", "/");
        levels.next();
        assertEquals(3_000, levels.countLatest());
    }

    private static MemoryKeys folders(int count, int keysInEach) {
        return new MemoryKeys().put(IntStream.range(0, count * keysInEach)
                .mapToObj(i -> "/" + i % count + "/" + i + "=").toArray(String[]::new));
    }

    @Test
    void smallFoldersShareTheirReadsEvenIfTheyAreOpenedAndCounted() {
        MemoryKeys keys = folders(150, 100);
        Levels levels = levels(keys, "/", "/");
        int folderCount = 0;
        for (; levels.hasNext(); folderCount++) {
            Level folder = levels.next();
            assertEquals(new Levels.Extent(100, folderCount == 149), levels.measureLatest());
            assertEquals(folder.first().getKey(), levels.open(folder).next().name());
            assertEquals(100, levels.countLatest());
        }
        assertEquals(150, folderCount);
        assertTrue(keys.ranges() <= 20, "reads: " + keys.ranges());
    }

    @Test
    void largeFoldersGetSmallReads() {
        MemoryKeys keys = folders(9, 2_000);
        List<Long> limits = new ArrayList<>();
        names(new KeySpace() {
            @Override
            public RangeResponse range(RangeRequest request) {
                limits.add(request.getLimit());
                return keys.range(request);
            }

            @Override
            public TxnResponse txn(TxnRequest request) {
                return keys.txn(request);
            }
        }, "/", "/");
        assertEquals(List.of(32L, 128L, 32L), limits.subList(0, 3));
        assertEquals(32, limits.getLast());
    }

    @Test
    void anOpenedFolderEndsWithItsKeys() {
        Levels levels = levels(new MemoryKeys().put("/a/1=", "/a/2/x=", "/a/2/y=", "/b="), "", "/");
        Levels inside = levels.open(levels.next());
        assertEquals(new Levels.Extent(3, false), levels.measureLatest());
        inside.next();
        inside.next();
        assertEquals(new Levels.Extent(2, true), inside.measureLatest());
        assertEquals(2, inside.countLatest());
        assertFalse(inside.hasNext());
        assertEquals(3, levels.countLatest());
        assertEquals("/b", levels.next().name().toStringUtf8());
    }

    @Test
    void seesOneRevision() {
        MemoryKeys keys = new MemoryKeys().put(IntStream.range(100, 200)
                .mapToObj(i -> "k" + i + "=").toArray(String[]::new));
        Levels levels = levels(keys, "k", "/");
        levels.next();
        keys.put("k2=");
        int count = 1;
        while (levels.hasNext()) {
            levels.next();
            count++;
        }
        assertEquals(100, count);
        assertEquals(2, levels.revision());
    }

    /// Compares the result with that of a search through all keys.
    @Test
    void findsEachNameOnceWithAnySeparator() {
        Random random = new Random(17);
        for (int round = 0; round < 300; round++) {
            MemoryKeys keys = new MemoryKeys();
            String[] all = IntStream.range(0, random.nextInt(200))
                    .mapToObj(i -> text(random, 7) + "=").distinct().toArray(String[]::new);
            keys.put(all);
            String prefix = random.nextInt(3) == 0 ? "" : text(random, 2);
            String separator = text(random, 2);
            List<String> expected = keys.texts().stream().map(pair -> pair.replace("=", ""))
                    .filter(key -> key.startsWith(prefix))
                    .map(key -> {
                        int at = key.indexOf(separator, Math.max(1, prefix.length()));
                        return at < 0 ? key : key.substring(0, at + separator.length());
                    }).distinct().toList();
            assertEquals(expected, names(keys, prefix, separator),
                    "prefix " + prefix + ", separator " + separator);
        }
    }

    private static String text(Random random, int most) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(most) + 1; i > 0; i--) {
            text.append("ab/".charAt(random.nextInt(3)));
        }
        return text.toString();
    }
}
