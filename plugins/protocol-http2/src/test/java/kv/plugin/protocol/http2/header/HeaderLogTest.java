package kv.plugin.protocol.http2.header;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class HeaderLogTest {

    @Test
    void isOnIfTheVariableSaysSo() {
        assertNull(HeaderLog.of(null, System.err));
        assertNull(HeaderLog.of("http2debug=1", System.err));
        assertNull(HeaderLog.of("nohttp2debug=2", System.err));
        assertNotNull(HeaderLog.of("gctrace=1,http2debug=2", System.err));
    }

    @Test
    void printsFieldsAsGoDoes() {
        assertEquals("http2: decoded hpack field header field \":authority\" = \"localhost:2379\"",
                printed(":authority", "localhost:2379"));
    }

    @Test
    void hidesSecretsAndEscapesControlCharacters() {
        assertEquals("http2: decoded hpack field header field \"token\" = \"(hidden)\"",
                printed("token", "abc.1"));
        assertFalse(printed("grpc-metadata-token", "abc.1").contains("abc"));
        assertFalse(printed("grpc-metadata-authorization", "abc.1").contains("abc"));
        assertEquals("http2: decoded hpack field header field \"a\" = \"x\\x0a\\\"\"",
                printed("a", "x\n\""));
    }

    private static String printed(String name, String value) {
        var bytes = new ByteArrayOutputStream();
        new HeaderLog(new PrintStream(bytes)).print(AsciiString.of(name), AsciiString.of(value));
        return bytes.toString().strip();
    }
}
