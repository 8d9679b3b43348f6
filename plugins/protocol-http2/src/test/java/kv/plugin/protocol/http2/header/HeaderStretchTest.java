package kv.plugin.protocol.http2.header;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Exception;
import java.nio.charset.StandardCharsets;
import kv.testing.Stretch;
import kv.transport.http.HttpSite;
import org.junit.jupiter.api.Test;

/// Header blocks at their limit, in many small frames.
class HeaderStretchTest {

    private static final int LIMIT = 1 << 20;
    private static final int FRAGMENT_BYTES = 16;

    /// Reads the names and values of a text as literal fields of HPACK.
    private static void read(String text) throws Http2Exception {
        ByteBuf encoded = Unpooled.buffer();
        String[] words = (":method GET :scheme http :path / " + text).split(" ");
        for (int i = 0; i < words.length; i++) {
            encoded.writeZero(1 - i % 2).writeByte(words[i].length())
                    .writeCharSequence(words[i], StandardCharsets.US_ASCII);
        }
        var block = new HeaderBlock(LIMIT);
        while (encoded.readableBytes() > FRAGMENT_BYTES) {
            block.add(encoded.readSlice(FRAGMENT_BYTES));
        }
        try {
            assertNotNull(block.decode(1, encoded).request());
        } catch (Http2Exception.HeaderListSizeException tooMany) {
            assertTrue(words.length / 2 > HttpSite.MAX_HEADER_FIELDS);
        }
    }

    @Test
    void manyFields() {
        // HPACK counts 32 more bytes for each field.
        Stretch.upTo(LIMIT / 10, HeaderStretchTest::read).check("<<a{n} b >>", "<<a b >>");
    }
}
