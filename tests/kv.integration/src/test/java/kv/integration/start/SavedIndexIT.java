package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restarts a server with so much data that it saves its key index when it stops.
@Tag("long")
class SavedIndexIT {

    private static final int KEYS = 20;

    private final Random random = new Random(1);
    private final List<ByteString> values = new ArrayList<>();
    @TempDir
    private Path directory;

    @Test
    void isUsedWithTheLaterRowsUnlessItIsDamaged() throws IOException {
        Path file = directory.resolve("member/keys.index");
        run(KEYS, "start-up plan");
        byte[] outdated = Files.readAllBytes(file);
        run(1, "loaded the saved key index");
        Files.write(file, outdated);
        run(0, "\"later-rows\":1");
        outdated[outdated.length / 2]++;
        Files.write(file, outdated);
        run(0, "ignored the saved key index");
    }

    /// Starts the server, reads all earlier keys, puts further ones, and stops it.
    private void run(int newKeys, String expectedLine) throws IOException {
        try (ProcessMember server = ProcessMember.kvd(directory).start()) {
            RpcClient rpc = server.rpc();
            server.process().awaitLine(expectedLine);
            for (int number = 0; number < values.size(); number++) {
                RangeResponse response = rpc.range(
                        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key" + number)));
                assertEquals(values.get(number), response.getKvs(0).getValue());
                assertEquals(1 + values.size(), response.getHeader().getRevision());
            }
            for (int i = 0; i < newKeys; i++) {
                put(rpc);
            }
        }
    }

    private void put(RpcClient rpc) {
        byte[] value = new byte[1 << 20];
        random.nextBytes(value);
        rpc.put("key" + values.size(), value);
        values.add(ByteString.copyFrom(value));
    }
}
