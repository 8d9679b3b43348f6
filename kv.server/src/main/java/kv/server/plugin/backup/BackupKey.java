package kv.server.plugin.backup;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import kv.api.text.TextFileReader;
import kv.member.config.RefusedStart;

/// An encryption key for backups.
///
/// @param id the first eight bytes of the key's SHA-256
/// @param cipher Tink's AES-GCM-HKDF streaming, with the parameters of the stored format
public record BackupKey(long id, StreamingAead cipher) {

    private static final int KEY_BYTES = 32;
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final String KEY_LINE = "[A-Za-z0-9+/]{43}=";

    /// Reads a key file. Each line is empty, a comment, or a key in Base64.
    ///
    /// @return at least one key, in the order of the file
    /// @throws RefusedStart if the file is unusable; the message has nothing of its content
    public static List<BackupKey> readAll(Path file) {
        List<BackupKey> keys = new ArrayList<>();
        try {
            List<String> lines = TextFileReader.read(file).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i).strip();
                if (line.matches(KEY_LINE)) {
                    keys.add(of(Base64.getDecoder().decode(line)));
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    throw unusable("line " + (i + 1) + " of " + file
                            + (TextFileReader.hasInvalidBytes(line)
                                    ? ": " + TextFileReader.INVALID_UTF8_MESSAGE
                                    : " is not 32 bytes in Base64"));
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw unusable("cannot read " + file + ": " + e);
        }
        if (keys.isEmpty()) {
            throw unusable(file + " contains no key");
        }
        return keys;
    }

    private static BackupKey of(byte[] key) throws GeneralSecurityException {
        // Avoid a Tink keyset: its stream reports every failure of the source as a wrong key.
        return new BackupKey(
                ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(key)).getLong(),
                new AesGcmHkdfStreaming(key, "HmacSha256", KEY_BYTES, SEGMENT_BYTES, 0));
    }

    private static RefusedStart unusable(String reason) {
        return RefusedStart.because("unusable key file for backups", reason)
                .advise("give the file with which the backups were written; "
                        + "for new ones, create it with: openssl rand -base64 32 > FILE");
    }
}
