package kv.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import kv.net.HttpProxies;
import org.junit.jupiter.api.Test;

class ProxyWarningsTest {

    @Test
    void printsTheWarningAsALine() {
        var err = new ByteArrayOutputStream();
        ProxyWarnings.printTo(new PrintStream(err, true, UTF_8));

        new HttpProxies(Map.of("https_proxy", "ann:top#secret@proxy:1"));

        assertTrue(err.toString(UTF_8).startsWith("Warning: https_proxy is ignored"));
    }
}
