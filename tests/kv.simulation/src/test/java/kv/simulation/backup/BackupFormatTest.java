package kv.simulation.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.store.mvcc.ReadView;
import kv.store.range.RangeResult;
import org.junit.jupiter.api.Test;

class BackupFormatTest {

    private static final Path SAMPLE =
            Path.of(System.getProperty("kvd.root"), "tests/golden/backup/format-1");
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    @Test
    void theSampleOfFormat1IsRestored() throws IOException {
        MapTarget stored = new MapTarget(new TreeMap<>());
        try (Stream<Path> files = Files.walk(SAMPLE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                stored.write(SAMPLE.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        BackupArchive archive = new BackupArchive(stored);
        BackupHistory history = archive.histories().getFirst();

        ReadView view = BackupRestorer.view(
                archive, history, history.snapshots().getFirst(), Long.MAX_VALUE);

        assertEquals(List.of("kept=four", "leased=three"), view.range(
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build()).kvs().stream()
                .map(RangeResult::message)
                .map(pair -> pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8())
                .toList());
        assertEquals(List.of(6L, 5L), List.of(view.revision(), view.compactRevision()));
        assertEquals(1, view.lessor().count());
        assertTrue(view.users().enabled());
        assertEquals(3, archive.momentAt(history, 1798268179000L).orElseThrow().revision());
    }
}
