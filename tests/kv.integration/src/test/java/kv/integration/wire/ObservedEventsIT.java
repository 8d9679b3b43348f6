package kv.integration.wire;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the watcher of the fault tests, whose own failure must not look like the server's.
class ObservedEventsIT {

    @Test
    void aWatcherWaitsForItsConnectionAndReportsItsError(@TempDir Path directory)
            throws IOException {
        var watcher = new ObservedEvents();
        try (var member = ProcessMember.kvd(directory);
                var rpc = new RpcClient(member.clientUrl())) {
            // After this failure, the channel refuses all calls until it has connected.
            assertThrows(StatusRuntimeException.class, () -> rpc.get("key"));
            member.launch();
            watcher.goOn(rpc);
            member.awaitReady();
            member.rpc().put("key", "1");
            watcher.awaitEvents(1);

            member.kill();
            assertInstanceOf(StatusRuntimeException.class,
                    assertThrows(IOException.class, () -> watcher.awaitEvents(2)).getCause());
        }
    }
}
