package kv.bench.calls;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The keys and values of all loads, from one seed. Thread-safe.
final class Inputs {

    private static final int TEXT_BYTES = 8 << 20;
    private static final int WORDS = 200;

    private final long seed;
    private final ByteString text;

    Inputs(long seed) {
        this.seed = seed;
        text = textLikeJson(new SplittableRandom(seed));
    }

    long seed() {
        return seed;
    }

    KeySet small() {
        return keys("small", 100_000, 200);
    }

    KeySet large() {
        return keys("large", 5_000, 4096);
    }

    /// These values and [#cachedLarge()] are written last, and fit into kvd's cache of values.
    KeySet cachedSmall() {
        return keys("fresh", 12_000, 200);
    }

    KeySet cachedLarge() {
        return keys("heavy", 1_200, 4096);
    }

    /// These keys all have the lease 1.
    KeySet leased() {
        return keys("leased", 1_000, 200);
    }

    /// These values push all others out of kvd's write buffers and its cache of values.
    KeySet random() {
        return new KeySet("/bench/random/", 60_000, 5500, seed, ByteString.EMPTY);
    }

    /// Keys that a load writes itself.
    KeySet written(int minBytes) {
        return keys("written" + minBytes, 1_000, minBytes);
    }

    /// Keys whose values compress like JSON.
    KeySet keys(String name, int count, int minBytes) {
        return new KeySet("/bench/" + name + "/", count, minBytes,
                new SplittableRandom(seed + name.hashCode()).nextLong(), text);
    }

    private static ByteString textLikeJson(SplittableRandom random) {
        List<String> words = Stream.generate(() -> Long.toString(
                random.nextLong(1L << random.nextInt(16, 60)), Character.MAX_RADIX))
                .limit(WORDS).toList();
        StringBuilder text = new StringBuilder();
        while (text.length() < TEXT_BYTES) {
            int field = random.nextInt(1 + random.nextInt(WORDS - 1));
            text.append('"').append(words.get(field)).append("\":{\"name\":\"")
                    .append(words.get(field + 1)).append("\",\"value\":")
                    .append(random.nextInt(1000)).append("},");
        }
        return ByteString.copyFromUtf8(text.toString());
    }
}
