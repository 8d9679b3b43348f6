package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import kv.net.Url;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
class PortHolderTest {

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1, true", "127.0.0.1, 0.0.0.0, true",
        "127.0.0.1, localhost, true", "127.0.0.1, 127.0.0.2, false", "127.0.0.9, localhost, false"})
    void namesOnlyAListenerThatIsInTheWay(String bound, String host, boolean named)
            throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getByName(bound))) {
            assertEquals(Optional.of(ProcessHandle.current().pid()).filter(pid -> named),
                    PortHolder.pidOf(Url.parse("http://" + host + ":" + listener.getLocalPort())));
        }
    }
}
