package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.transport.peer.SnapshotSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotPostTest {

    /// A snapshot size larger than the queues of sender and receiver hold.
    private static final int BYTES = 8 << 20;
    private static final int CHUNK_COUNT = 64;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sendsRowsOnlyToAMemberThatTakesThem(boolean takesRows) throws Exception {
        try (var one = TestMember.open(1); var two = TestMember.open(2)) {
            two.snapshots.takesRows = takesRows;
            var failure = new CompletableFuture<String>();
            one.connect(two).links().sendSnapshot(new BothForms(failure));
            assertEquals("", failure.get(30, TimeUnit.SECONDS));
            assertEquals(MessageType.MsgSnap, two.hear().getType());
            assertArrayEquals(
                    filled(takesRows ? 'r' : 'd', BYTES), two.snapshots.bytes.toByteArray());
        }
    }

    private static byte[] filled(char with, int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) with);
        return bytes;
    }

    private record BothForms(CompletableFuture<String> failure) implements SnapshotSource {

        @Override
        public Message header() {
            return Message.newBuilder().setType(MessageType.MsgSnap).setTo(2).setFrom(1).build();
        }

        @Override
        public long open() {
            return BYTES;
        }

        @Override
        public int read(byte[] target) {
            Arrays.fill(target, (byte) 'd');
            return target.length;
        }

        @Override
        public Optional<Iterator<byte[]>> rows() {
            return Optional.of(
                    Collections.nCopies(CHUNK_COUNT, filled('r', BYTES / CHUNK_COUNT)).iterator());
        }

        @Override
        public boolean isClosed(RuntimeException cause) {
            return false;
        }

        @Override
        public void end(boolean arrived, String reason) {
            failure.complete(reason);
        }
    }
}
