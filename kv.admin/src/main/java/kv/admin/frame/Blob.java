package kv.admin.frame;

import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.Optional;
import kv.client.values.ValueForms;

/// A key or a value in a response. Immutable.
///
/// @param text the bytes as text; empty if they are not valid UTF-8, or hidden
/// @param base64 the bytes, if they are not valid UTF-8
/// @param bytes the whole size
/// @param cut whether only the beginning is included
/// @param title kind and name, if it is an object of Kubernetes
public record Blob(Optional<String> text, Optional<String> base64, int bytes, boolean cut,
        Optional<String> title) {

    /// Creates a blob of which only the size is known.
    public static Blob hidden(ByteString bytes) {
        return new Blob(Optional.empty(), Optional.empty(), bytes.size(), false, Optional.empty());
    }

    /// Creates a blob with all bytes.
    public static Blob of(ByteString bytes) {
        return of(bytes, bytes.size());
    }

    /// Creates a blob with at most `limit` bytes. A text is cut between two characters.
    public static Blob of(ByteString bytes, int limit) {
        boolean cut = bytes.size() > limit;
        boolean text = bytes.isValidUtf8();
        int end = Math.min(limit, bytes.size());
        while (text && cut && isContinuation(bytes.byteAt(end))) {
            end--;
        }
        ByteString shown = bytes.substring(0, end);
        return new Blob(text ? Optional.of(shown.toStringUtf8()) : Optional.empty(),
                text ? Optional.empty()
                        : Optional.of(Base64.getEncoder().encodeToString(shown.toByteArray())),
                bytes.size(), cut, ValueForms.kubernetesTitle(bytes));
    }

    private static boolean isContinuation(byte utf8) {
        return (utf8 & 0xc0) == 0x80;
    }
}
