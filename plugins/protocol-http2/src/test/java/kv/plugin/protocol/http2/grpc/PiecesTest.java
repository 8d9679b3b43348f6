package kv.plugin.protocol.http2.grpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;

class PiecesTest {

    @Test
    void containAllBytesInOrder() {
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<byte[]> writes = new ArrayList<>();
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            for (int i = random.nextInt(1, 8); i > 0; i--) {
                byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 100 : 150_000)];
                random.nextBytes(bytes);
                writes.add(bytes);
                expected.writeBytes(bytes);
            }
            ByteBuf got = Unpooled.buffer();
            Pieces pieces = new Pieces(expected.size(), got::writeBytes);
            writes.forEach(bytes -> pieces.write(bytes, 0, bytes.length));

            assertArrayEquals(expected.toByteArray(), ByteBufUtil.getBytes(got), "seed " + seed);
        }
    }

    @Test
    void copyTheBufferThatTheEncoderReuses() {
        RangeResponse.Builder pairs = RangeResponse.newBuilder();
        for (int i = 1; i < 20_000; i++) {
            pairs.addKvs(KeyValue.newBuilder().setVersion(i));
        }
        RangeResponse message = pairs.build();
        List<ByteBuf> sent = new ArrayList<>();
        Messages.write(message, new Pieces(message.getSerializedSize(), sent::add));
        assertArrayEquals(message.toByteArray(),
                ByteBufUtil.getBytes(Unpooled.wrappedBuffer(sent.toArray(ByteBuf[]::new))));
    }

    @Test
    void doNotCopyLargeValues() {
        byte[] value = new byte[100_000];
        List<ByteBuf> sent = new ArrayList<>();

        new Pieces(value.length, sent::add).write(value, 0, value.length);

        assertSame(value, sent.getFirst().array());
    }

    @Test
    void keepMediumValuesButNotTheLargerArraysAroundThem() {
        byte[] value = new byte[5_000];
        byte[] chunk = new byte[100_000];
        List<ByteBuf> sent = new ArrayList<>();
        Pieces pieces = new Pieces(2 * value.length, sent::add);
        pieces.write(value, 0, value.length);
        pieces.write(chunk, 0, value.length);
        assertSame(value, sent.getFirst().array());
        assertEquals(value.length, sent.getLast().array().length);
    }

    @Test
    void useLittleMemoryBetweenValues() {
        byte[] value = new byte[16 * 1024];
        byte[] prefix = new byte[20];
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        int values = 100;
        Pieces pieces = new Pieces(
                values * (prefix.length + value.length), piece -> arrays.add(piece.array()));

        for (int i = 0; i < values; i++) {
            pieces.write(prefix, 0, prefix.length);
            pieces.write(value, 0, value.length);
        }

        arrays.remove(value);
        assertEquals(3 * 1024, arrays.stream().mapToInt(array -> array.length).sum());
    }
}
