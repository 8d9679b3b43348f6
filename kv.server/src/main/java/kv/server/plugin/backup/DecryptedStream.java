package kv.server.plugin.backup;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import kv.api.spi.backup.UnreadableObject;

/// The plaintext of an encrypted backup object. It distinguishes damage from a failure of the
/// backup target, although Tink throws a plain [IOException] for both. One thread.
final class DecryptedStream extends InputStream {

    private final String name;
    private final InputStream plaintext;
    private boolean targetFailed;

    /// @param stored the encrypted stream, positioned at Tink's header
    DecryptedStream(String name, BackupKey key, InputStream stored) throws IOException {
        this.name = name;
        try {
            plaintext = key.cipher().newDecryptingStream(new FailureTrackingStream(stored),
                    name.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot decrypt " + name, e);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            return plaintext.read(into, offset, length);
        } catch (IOException e) {
            throw targetFailed ? e
                    : new UnreadableObject(name + " is damaged, or was written with another name");
        }
    }

    @Override
    public void close() throws IOException {
        plaintext.close();
    }

    private final class FailureTrackingStream extends FilterInputStream {

        FailureTrackingStream(InputStream stored) {
            super(stored);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            targetFailed = true;
            int count = in.read(into, offset, length);
            targetFailed = false;
            return count;
        }
    }
}
