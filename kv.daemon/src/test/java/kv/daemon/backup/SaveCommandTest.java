package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The exit codes of `kvd snapshot save`, on which scripts rely. The test plays the member.
class SaveCommandTest {

    private static final int HASH_BYTES = 32;

    @TempDir
    Path temp;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private static <T> T fake(Class<T> type, InvocationHandler answer) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answer));
    }

    private static void send(ReplyStream<SnapshotResponse> pieces, int bytes) {
        pieces.next(SnapshotResponse.newBuilder()
                .setBlob(ByteString.copyFrom(new byte[bytes])).build());
        pieces.complete();
    }

    @SuppressWarnings("unchecked") // only snapshot() is called
    private int save(Path target, Consumer<ReplyStream<SnapshotResponse>> member) {
        Services services = Services.none().with(MaintenanceService.class,
                fake(MaintenanceService.class, (_, _, arguments) -> {
                    member.accept((ReplyStream<SnapshotResponse>) arguments[2]);
                    return null;
                }));
        ClientSession session = fake(ClientSession.class, (_, _, _) -> services);
        ClientProvider client = fake(ClientProvider.class, (_, _, _) -> session);
        var text = new PrintStream(output, true, StandardCharsets.UTF_8);
        return new SnapshotProgram(fake(Providers.class, (_, _, _) -> client), text, text)
                .run(List.of("save", target.toString()));
    }

    @Test
    void aFailedWriteHasTheGeneralCode() {
        Path target = temp.resolve("saved.db");
        assertEquals(1, save(target, pieces -> {
            Thread.currentThread().interrupt(); // closes the file at the next write
            send(pieces, HASH_BYTES);
            Thread.interrupted();
        }));
        assertTrue(output.toString(StandardCharsets.UTF_8).contains("could not write snapshot"));
        assertFalse(Files.exists(target));
    }

    @Test
    void aMissingDirectoryOrChecksumIsAnInterruption() {
        assertEquals(5, save(temp.resolve("missing/saved.db"), pieces -> send(pieces, HASH_BYTES)));
        assertEquals(5, save(temp.resolve("saved.db"), pieces -> send(pieces, 1)));
    }

    @Test
    void replacesATargetThatIsNoRegularFile() throws IOException {
        Path empty = Files.createDirectory(temp.resolve("empty"));
        for (Path target : List.of(Files.createSymbolicLink(temp.resolve("link"), empty), empty)) {
            assertEquals(0, save(target, pieces -> send(pieces, HASH_BYTES)));
            assertEquals(HASH_BYTES, Files.readAllBytes(target).length);
        }
    }
}
