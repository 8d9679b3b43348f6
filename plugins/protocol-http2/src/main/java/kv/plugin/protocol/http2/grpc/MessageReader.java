package kv.plugin.protocol.http2.grpc;

import io.netty.buffer.ByteBuf;
import kv.api.KvException;
import kv.api.StatusCode;

/// Splits the body of a request into messages. Each starts with a flag byte and a length of four
/// bytes. A message is copied once, into a new array. Confined to the event loop.
final class MessageReader {

    private static final int PREFIX_BYTES = 5;

    private final int maxBytes;
    private int prefixRead;
    private int flag;
    private long length;
    private byte[] body;
    private int bodyRead;

    MessageReader(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Reads the rest of the current message's prefix.
    ///
    /// @return false if `data` ends before the prefix does
    /// @throws KvException if the message is too large or has an invalid header
    boolean readPrefix(ByteBuf data) {
        while (prefixRead < PREFIX_BYTES && data.isReadable()) {
            prefix(data.readUnsignedByte());
        }
        return prefixRead == PREFIX_BYTES;
    }

    /// The length in the prefix.
    int length() {
        return (int) length;
    }

    /// Reads the rest of the current message, which stays the current one until [#next]. The first
    /// call allocates all of it.
    ///
    /// @return the message; null if `data` ends before the message does
    byte[] readBody(ByteBuf data) {
        if (body == null) {
            body = new byte[length()];
        }
        int step = Math.min(missingBytes(), data.readableBytes());
        if (step > 0) {
            data.readBytes(body, bodyRead, step);
            bodyRead += step;
        }
        return bodyRead == length ? body : null;
    }

    /// Number of bytes that the allocated message still lacks.
    int missingBytes() {
        return keptBytes() - bodyRead;
    }

    private void prefix(int octet) {
        if (prefixRead == 0) {
            flag = octet;
            length = 0;
        } else {
            length = length << Byte.SIZE | octet;
        }
        if (++prefixRead < PREFIX_BYTES) {
            return;
        }
        if (length > maxBytes) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + length + " vs. " + maxBytes + ")");
        }
        if (flag > 1) {
            throw new KvException(StatusCode.INTERNAL,
                    "grpc: received unexpected payload format " + flag);
        }
    }

    /// Drops the current message.
    void next() {
        body = null;
        bodyRead = 0;
        prefixRead = 0;
    }

    /// Whether the last message was compressed.
    boolean compressed() {
        return flag == 1;
    }

    /// Memory used by an incomplete message.
    int keptBytes() {
        return body == null ? 0 : body.length;
    }

    /// Whether a message has arrived only in part.
    boolean midMessage() {
        return prefixRead > 0;
    }
}
