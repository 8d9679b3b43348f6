package kv.plugin.protocol.http2.grpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import kv.api.KvException;
import kv.api.StatusCode;

/// Compresses and decompresses single messages. As in etcd, gzip is the only supported compression.
final class Gzip {

    private Gzip() {
    }

    /// Decompresses a message.
    ///
    /// @return null if the result is larger than `maxBytes`
    /// @throws KvException if the data is not in gzip format
    static byte[] expand(byte[] compressed, int maxBytes) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            byte[] message = in.readNBytes(maxBytes + 1);
            return message.length > maxBytes ? null : message;
        } catch (IOException e) {
            throw new KvException(StatusCode.INTERNAL,
                    "grpc: failed to decompress the message: " + e.getMessage());
        }
    }

    static byte[] compress(byte[] message) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
