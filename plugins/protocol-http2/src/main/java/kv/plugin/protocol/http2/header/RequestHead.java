package kv.plugin.protocol.http2.header;

import io.netty.util.AsciiString;
import java.util.function.BiConsumer;
import kv.transport.http.HttpSite;

/// The header fields of a request. Equal consecutive requests of a connection share one instance.
/// Any thread may read the fields; the count of streams is confined to the connection's event loop.
public final class RequestHead {

    /// The heap of the fields that counts as a part of their stream.
    private static final int ORDINARY_BYTES = 1536;
    /// The heap of a name or value besides its text: an object, an array and a reference.
    private static final int STRING_BYTES = 48;

    private final AsciiString method;
    private final AsciiString path;
    private final AsciiString authority;
    private final AsciiString[] fields;
    private final int extraBytes;
    private int streamCount;

    /// @param pseudo the values of `:method`, `:scheme`, `:path` and `:authority`; null if missing
    /// @param fields names in lower case and values, alternating
    RequestHead(AsciiString[] pseudo, AsciiString[] fields) {
        method = pseudo[0];
        path = pseudo[2];
        authority = pseudo[3];
        this.fields = fields;
        long bytes = heapBytes(method) + heapBytes(authority) + HttpSite.targetBytes(path);
        for (AsciiString text : fields) {
            bytes += heapBytes(text);
        }
        extraBytes = Math.clamp(bytes - ORDINARY_BYTES, 0, Integer.MAX_VALUE);
    }

    /// The array may be longer than the text, and the text keeps a copy once it is read.
    private static long heapBytes(AsciiString text) {
        return text == null ? 0 : STRING_BYTES + text.array().length + text.length();
    }

    /// The memory, beyond that of an ordinary stream, that one more stream with these fields takes.
    public int addedBytes() {
        return streamCount == 0 ? extraBytes : 0;
    }

    /// Called when a stream with these fields has begun.
    public void onStreamOpen() {
        streamCount++;
    }

    /// Called when such a stream has ended.
    public void onStreamClose() {
        streamCount--;
    }

    /// The pseudo-header field `:method`, such as `POST`.
    public AsciiString method() {
        return method;
    }

    /// The pseudo-header field `:path`, with the query.
    public AsciiString path() {
        return path;
    }

    /// The pseudo-header field `:authority`, or the field `host` if that is missing; null if the
    /// request has neither.
    public AsciiString authority() {
        return authority == null ? get("host") : authority;
    }

    /// Returns the first value of a field; null if the request does not have the field.
    ///
    /// @param name the field's name in lower case
    public AsciiString get(CharSequence name) {
        for (int i = 0; i < fields.length; i += 2) {
            if (fields[i].contentEquals(name)) {
                return fields[i + 1];
            }
        }
        return null;
    }

    /// The number of values of a field.
    public int count(CharSequence name) {
        int count = 0;
        for (int i = 0; i < fields.length; i += 2) {
            count += fields[i].contentEquals(name) ? 1 : 0;
        }
        return count;
    }

    /// Calls `action` with each name and value, in order.
    public void forEach(BiConsumer<AsciiString, AsciiString> action) {
        for (int i = 0; i < fields.length; i += 2) {
            action.accept(fields[i], fields[i + 1]);
        }
    }
}
