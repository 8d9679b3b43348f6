package kv.store.bolt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kv.api.spi.storage.Slice;
import org.junit.jupiter.api.Test;

class ReusedValueBufferTest {

    private final ReusedValueBuffer buffer = new ReusedValueBuffer();
    private final Random random = new Random(1);

    private byte[] randomValue() {
        int limitBytes = random.nextBoolean() ? 3 : 2 * ReusedValueBuffer.MAX_COPIED_BYTES;
        byte[] value = new byte[random.nextInt(limitBytes)];
        random.nextBytes(value);
        return value;
    }

    @Test
    void allValuesOfABatchStayIntact() {
        for (int batch = 0; batch < 3; batch++) {
            List<byte[]> values = Stream.generate(this::randomValue).limit(300).toList();
            ByteBuffer block = ByteBuffer.allocate(2 * ReusedValueBuffer.MAX_COPIED_BYTES);
            List<Slice> copies = values.stream().map(value ->
                    buffer.copy(new Slice(block.put(1, value).array(), 1, value.length))).toList();
            for (int i = 0; i < values.size(); i++) {
                assertArrayEquals(values.get(i), copies.get(i).toBytes());
            }
            buffer.clear();
        }
    }

    @Test
    void theNextBatchUsesTheSameMemory() {
        Slice value = Slice.of(new byte[ReusedValueBuffer.MAX_COPIED_BYTES]);
        List<Slice> first = Stream.generate(() -> buffer.copy(value)).limit(20).toList();
        buffer.clear();
        first.forEach(earlier -> assertSame(earlier.array(), buffer.copy(value).array()));
    }
}
