package kv.plugin.protocol.http2.header;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.netty.util.AsciiString;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestFieldsTest {

    private static final AsciiString GET = AsciiString.of("GET");
    private static final AsciiString HTTP = AsciiString.of("http");
    private static final AsciiString METHOD = AsciiString.of(":method");
    private static final AsciiString SCHEME = AsciiString.of(":scheme");
    private static final AsciiString PATH = AsciiString.of(":path");

    private final RequestFields fields = new RequestFields();

    private void decode(AsciiString path) {
        fields.begin().add(METHOD, GET).add(SCHEME, HTTP).add(PATH, path);
    }

    @Test
    void sharesTheHeadOfARepeatedRequest() {
        AsciiString path = AsciiString.of("/a");
        decode(path);
        RequestHead first = fields.request();
        fields.forgetIfLarge();
        decode(path);
        assertSame(first, fields.request());
    }

    /// A header block that is too large or arrives too late is decoded, but must not be read as a
    /// request.
    @Test
    void doesNotMistakeARequestForTheOneBeforeARefusedBlock() {
        AsciiString path = AsciiString.of("/b");
        decode(AsciiString.of("/a"));
        fields.request();
        decode(path);
        decode(path);

        assertEquals("/b", fields.request().path().toString());
    }

    @Test
    void rejectsControlCharactersInEveryPseudoField() {
        for (int value = 1; value < 8; value += 2) {
            for (String invalid : List.of("\r", "\n", "\0", "\33", "\177")) {
                String[] block =
                        {":method", "GET", ":scheme", "http", ":path", "/", ":authority", "a"};
                block[value] += invalid + "a";
                assertNull(RequestFields.of(block).request(), block[value - 1]);
            }
        }
    }

    @Test
    void keepsNoLargeRequestForTheNextOne() {
        AsciiString path = AsciiString.of("/".repeat(5000));
        decode(path);
        RequestHead first = fields.request();
        fields.setEncodedBytes(path.length());
        fields.forgetIfLarge();
        decode(path);
        assertNotSame(first, fields.request());
    }

    @Test
    void rejectsSeveralHosts() {
        decode(AsciiString.of("/a"));
        fields.add(AsciiString.of("host"), AsciiString.of("a"));
        assertEquals("a", fields.request().authority().toString());

        decode(AsciiString.of("/a"));
        fields.add(AsciiString.of("host"), AsciiString.of("a"));
        fields.add(AsciiString.of("host"), AsciiString.of("b"));
        assertNull(fields.request());
    }
}
