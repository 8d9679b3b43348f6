package kv.transport.tls.file;

import java.nio.charset.StandardCharsets;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// PEM files of a megabyte.
class PemStretchTest {

    @Test
    void blocks() {
        Stretch.upTo(1 << 20, text -> Pem.parse(text.getBytes(StandardCharsets.US_ASCII))).check(
                "<<-----BEGIN A-----\nYWFh\n-----END A-----\n>>", "<<-----BEGIN A:-----\n>>",
                "-----BEGIN A-----\n<<a: b\n>><<YWFh\n>>", "-----BEGIN <<- >>");
    }
}
