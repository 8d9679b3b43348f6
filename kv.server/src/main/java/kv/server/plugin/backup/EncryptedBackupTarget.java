package kv.server.plugin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.api.spi.backup.UnreadableObject;

/// A backup target that encrypts the objects of another target. An object consists of [#MAGIC], the
/// id of its key, and a Tink stream whose associated data is the object's name. So no object can be
/// substituted for another.
///
/// With keys, a clear object is refused, because anyone with access to the target could have put
/// it there. Without keys, objects are stored as they are, and an encrypted one is refused with
/// that reason. Any thread.
///
/// @param keys the first key encrypts, and any key can decrypt; may be empty
public record EncryptedBackupTarget(BackupTarget target, List<BackupKey> keys)
        implements BackupTarget {

    /// The prefix of every encrypted object. Its last character is the version of the format.
    private static final byte[] MAGIC = "KVDENC01".getBytes(UTF_8);
    private static final int HEADER_BYTES = MAGIC.length + Long.BYTES;

    @Override
    public void write(String name, Content content) throws IOException {
        target.write(name, keys.isEmpty() ? content : Content.withEstimate(
                content.estimatedBytes(), out -> encrypt(name, content, out)));
    }

    private void encrypt(String name, Content content, OutputStream out) throws IOException {
        BackupKey key = keys.getFirst();
        out.write(ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).putLong(key.id()).array());
        try {
            OutputStream clear = key.cipher().newEncryptingStream(out, name.getBytes(UTF_8));
            content.writeTo(clear);
            clear.close(); // marks the last segment, so it must not run after a failed write
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt " + name, e);
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        return decrypt(name, target.read(name));
    }

    @Override
    public InputStream readAhead(String name) throws IOException {
        return decrypt(name, target.readAhead(name));
    }

    private InputStream decrypt(String name, InputStream stored) throws IOException {
        var in = new PushbackInputStream(stored, HEADER_BYTES);
        try {
            return open(name, in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private InputStream open(String name, PushbackInputStream in) throws IOException {
        byte[] header = in.readNBytes(HEADER_BYTES);
        if (header.length == HEADER_BYTES
                && Arrays.equals(header, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            long keyId = ByteBuffer.wrap(header).getLong(MAGIC.length);
            return new DecryptedStream(name, key(name, keyId), in);
        }
        if (!keys.isEmpty()) {
            throw new UnreadableObject(name + " is not encrypted; read it without "
                    + "--backup-key-file, and give encrypted backups a URL of their own");
        }
        in.unread(header);
        return in;
    }

    private BackupKey key(String name, long id) throws IOException {
        return keys.stream().filter(key -> key.id() == id).findFirst().orElseThrow(() ->
                new UnreadableObject(name + " is encrypted with the key whose SHA-256 begins with "
                        + "%016x; give a --backup-key-file that contains it".formatted(id)));
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return target.list(prefix, after, limit);
    }

    @Override
    public void delete(String name) throws IOException {
        target.delete(name);
    }

    @Override
    public void close() throws IOException {
        target.close();
    }
}
