package kv.server.plugin.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.UnreadableObject;
import kv.member.config.RefusedStart;
import kv.tck.backup.BackupTargetContract;
import kv.tck.backup.MemoryTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedBackupTargetTest extends BackupTargetContract {

    private static final String OLD_KEY = "A".repeat(43) + "=";
    private static final String NEW_KEY = "B".repeat(42) + "A=";
    private static final int SEGMENT_BYTES = 64 << 10;

    private final MemoryTarget stored = new MemoryTarget();

    @TempDir
    Path folder;

    @Override
    protected BackupTarget open() throws IOException {
        return with(OLD_KEY);
    }

    private EncryptedBackupTarget with(String keys) throws IOException {
        return new EncryptedBackupTarget(stored,
                BackupKey.readAll(Files.writeString(folder.resolve("keys"), keys)));
    }

    /// The sample was made from the manual's description, with Python's `cryptography`.
    @Test
    void readsTheDocumentedFormat() throws IOException {
        stored.write("a/b", HexFormat.of().parseHex(
                "4b5644454e43303166687aadf862bd772809d783d6dbc42a41bfea3f09897083e48dedffd5d2fd"
                + "a7a4668dbdd3387546607303e6c11385d694de1b621ecfa8011e9235354f181b2d51fe061dc8"));
        assertEquals("hello", read(open(), "a/b"));
    }

    @Test
    void theEstimateOfTheSizeReachesTheTarget() throws IOException {
        List<Long> estimates = new ArrayList<>();
        var target = (BackupTarget) Proxy.newProxyInstance(BackupTarget.class.getClassLoader(),
                new Class<?>[] {BackupTarget.class}, (proxy, method, arguments) ->
                        estimates.add(((BackupTarget.Content) arguments[1]).estimatedBytes()));

        new EncryptedBackupTarget(target, with(OLD_KEY).keys())
                .write("a", BackupTarget.Content.withEstimate(7, out -> { }));

        assertEquals(List.of(7L), estimates);
    }

    @Test
    void theFirstKeyEncryptsAndAllDecrypt() throws IOException {
        open().write("old", "secret 1".getBytes(ISO_8859_1));
        BackupTarget both = with("# since May\r\n" + NEW_KEY + "\r\n\n" + OLD_KEY + "\n");
        both.write("new", "secret 2".getBytes(ISO_8859_1));
        assertFalse(read(stored, "new").contains("secret"));
        assertEquals("secret 1", read(both, "old"));
        assertEquals("secret 2", read(with(NEW_KEY), "new"));
        assertRefused(with(NEW_KEY), "old", "66687aadf862bd77");
    }

    @Test
    void clearAndEncryptedObjectsDoNotPassForEachOther() throws IOException {
        var clear = new EncryptedBackupTarget(stored, List.of());
        for (String text : List.of("", "short", "longer than the header of an encrypted object")) {
            clear.write("clear", text.getBytes(ISO_8859_1));
            assertEquals(text, read(stored, "clear"));
            assertEquals(text, read(clear, "clear"));
            assertRefused(open(), "clear", "is not encrypted");
        }
        open().write("encrypted", new byte[1]);
        assertRefused(clear, "encrypted", "--backup-key-file");
    }

    @Test
    void aRenamedChangedOrCutObjectIsRefused() throws IOException {
        BackupTarget target = open();
        target.write("a", new byte[2 * SEGMENT_BYTES]);
        byte[] whole = stored.objects().get("a");
        stored.write("b", whole);
        assertRefused(target, "b", "");
        var random = new Random(1);
        for (int i = 0; i < 80; i++) {
            byte[] changed = whole.clone();
            changed[i < 60 ? i : random.nextInt(whole.length)] ^= (byte) (1 << random.nextInt(8));
            stored.write("a", changed);
            assertRefused(target, "a", "");
        }
        for (int length : List.of(0, 15, 16, 17, 56, 57, 72, 16 + SEGMENT_BYTES, 17 + SEGMENT_BYTES,
                16 + 2 * SEGMENT_BYTES, whole.length - 1, whole.length + 1)) {
            stored.write("a", Arrays.copyOf(whole, length));
            assertRefused(target, "a", "");
        }
    }

    @Test
    void aFailureOfTheTargetIsNoDamage() throws IOException {
        var outage = new IOException("connection reset");
        InputStream broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw outage;
            }
        };
        BackupKey key = BackupKey.readAll(folder.resolve("keys")).getFirst();
        assertSame(outage,
                assertThrows(IOException.class, new DecryptedStream("a", key, broken)::read));
    }

    @Test
    void readsAKeyFileAsEditorsSaveIt() throws IOException {
        Path file = folder.resolve("keys");
        long id = BackupKey.readAll(file).getFirst().id();
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "ISO-8859-1")) {
            String mark = charset.startsWith("UTF") ? "\uFEFF" : "";
            Files.write(file, (mark + "# clé\r\n" + OLD_KEY + "\r\n").getBytes(charset));
            assertEquals(id, BackupKey.readAll(file).getFirst().id(), charset);
        }
        Files.write(file, OLD_KEY.getBytes("UTF-16LE"));
        assertTrue(assertThrows(RefusedStart.class, () -> BackupKey.readAll(file)).reason()
                .contains("save the file as UTF-8"));
        assertTrue(assertThrows(RefusedStart.class, () -> with("\n".repeat(1 << 20) + OLD_KEY))
                .reason().contains("megabyte"));
    }

    @Test
    void aBadKeyFileIsRefusedWithoutItsContent() {
        for (String content : List.of("", "# nothing\n", "hunter2\n", OLD_KEY + "\nhunter2")) {
            assertFalse(assertThrows(RefusedStart.class, () -> with(content)).reason()
                    .contains("hunter2"));
        }
        assertThrows(RefusedStart.class, () -> BackupKey.readAll(folder.resolve("missing")));
    }

    private static void assertRefused(BackupTarget target, String name, String reason) {
        String message =
                assertThrows(UnreadableObject.class, () -> read(target, name)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static String read(BackupTarget target, String name) throws IOException {
        try (InputStream in = target.read(name)) {
            return new String(in.readAllBytes(), ISO_8859_1);
        }
    }
}
