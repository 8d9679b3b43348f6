package kv.store.engine;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowScrubberTest {

    private static final long MEMORY_BYTES = 1 << 20;

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MAX_VALUE})
    void refusesASavedPositionWhoseKeyHasAnInvalidSize(int size) throws IOException {
        var out = new ByteArrayOutputStream();
        new RowScrubber(1, MEMORY_BYTES).write(new DataOutputStream(out));
        byte[] saved = out.toByteArray();
        ByteBuffer.wrap(saved).putInt(saved.length - Integer.BYTES, size);

        assertThrows(IOException.class, () -> RowScrubber.read(
                new DataInputStream(new ByteArrayInputStream(saved)), MEMORY_BYTES));
    }
}
