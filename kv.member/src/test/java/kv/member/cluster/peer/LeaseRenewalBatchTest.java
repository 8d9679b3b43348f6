package kv.member.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LeaseRenewalBatchTest {

    /// Members of other releases depend on this wire format.
    @Test
    void theFormatIsFixed() {
        assertEquals("0000000000000102ffffffffffffffff",
                HexFormat.of().formatHex(
                        LeaseRenewalBatch.encode(0x102, LeaseRenewalBatch.NO_RESULT_YET)));
    }

    @Test
    void aBatchHasALimit() {
        assertTrue(LeaseRenewalBatch.decode(new byte[8 * 1_024]).isPresent());
        assertTrue(LeaseRenewalBatch.decode(new byte[8 * 1_025]).isEmpty());
        assertTrue(LeaseRenewalBatch.decode(new byte[0]).isEmpty());
    }

    @Test
    void randomBytesAreRefusedOrReadWhole() {
        var random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            byte[] body = new byte[random.nextInt(1 << random.nextInt(15))];
            random.nextBytes(body);
            Optional<long[]> read = LeaseRenewalBatch.decode(body);
            assertEquals(body.length > 0 && body.length <= 8_192 && body.length % 8 == 0,
                    read.isPresent());
            read.ifPresent(ids -> assertArrayEquals(body, LeaseRenewalBatch.encode(ids)));
        }
    }
}
