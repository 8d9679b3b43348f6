package kv.server.port;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import kv.member.log.Log;

/// Runs AES-GCM in memory as Java's TLS does, so that the JIT compiler optimizes the cipher during
/// the start and not during the first requests. Only optimized code uses the processor's AES
/// instructions. The number of records suits the compile thresholds in `conf/kvd.jvm`.
///
/// The key and the data are zeros, and no connection uses them.
final class CipherWarmUp {

    private static final Log LOG = Log.of(CipherWarmUp.class);
    private static final int RECORD_COUNT = 400;
    /// Java has separate code for large records.
    private static final int[] RECORD_BYTES = {2100, 90, 90, 90};
    private static final int HEADER_BYTES = 5;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private CipherWarmUp() {
    }

    /// Runs the warm-up on its own thread, which ends after a fraction of a second.
    static void start() {
        Thread.ofPlatform().name("kvd-cipher-warm-up").daemon().start(CipherWarmUp::run);
    }

    private static void run() {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            var key = new SecretKeySpec(new byte[KEY_BYTES], "AES");
            for (int number = 0; number < RECORD_COUNT; number++) {
                encryptAndDecrypt(cipher, key, number);
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            LOG.debug("the cipher is not warmed up", "error", e);
        }
    }

    private static void encryptAndDecrypt(Cipher cipher, SecretKey key, int recordNumber)
            throws GeneralSecurityException {
        int plainBytes = RECORD_BYTES[recordNumber % RECORD_BYTES.length];
        int sealedBytes = plainBytes + TAG_BYTES;
        ByteBuffer body = ByteBuffer.allocate(HEADER_BYTES + sealedBytes).position(HEADER_BYTES);
        var parameters = new GCMParameterSpec(TAG_BYTES * Byte.SIZE,
                ByteBuffer.allocate(NONCE_BYTES).putInt(recordNumber).array());
        cipher.init(Cipher.ENCRYPT_MODE, key, parameters);
        cipher.updateAAD(new byte[HEADER_BYTES]);
        cipher.doFinal(body.slice().limit(plainBytes), body.slice());
        cipher.init(Cipher.DECRYPT_MODE, key, parameters);
        cipher.updateAAD(new byte[HEADER_BYTES]);
        cipher.doFinal(body.slice(), body.slice());
    }
}
