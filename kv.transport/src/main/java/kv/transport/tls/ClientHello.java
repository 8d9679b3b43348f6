package kv.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/// What a client offers in its first record (RFC 8446 §4.1.2). It only selects the library, which
/// then reads the record itself.
///
/// @param bytes the first bytes of a connection, which may be anything; they are not consumed
record ClientHello(ByteBuf bytes) {

    /// The headers of the record and of the message, the legacy version and the random number.
    private static final int FIXED_BYTES = 5 + 4 + 2 + 32;
    private static final int SUPPORTED_VERSIONS = 43;
    private static final int TLS_13 = 0x0304;

    boolean contains(String text) {
        return ByteBufUtil.indexOf(
                Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII)), bytes) >= 0;
    }

    /// False also if the hello is malformed, or continues in another record.
    boolean offersTls13() {
        try {
            ByteBuf hello = bytes.slice().skipBytes(FIXED_BYTES);
            hello.skipBytes(hello.readUnsignedByte()); // session id
            hello.skipBytes(hello.readUnsignedShort()); // cipher suites
            hello.skipBytes(hello.readUnsignedByte()); // compression methods
            ByteBuf extensions = hello.readSlice(hello.readUnsignedShort());
            while (extensions.isReadable()) {
                int type = extensions.readUnsignedShort();
                ByteBuf content = extensions.readSlice(extensions.readUnsignedShort());
                if (type == SUPPORTED_VERSIONS) {
                    return hasTls13(content.skipBytes(1));
                }
            }
            return false;
        } catch (IndexOutOfBoundsException _) {
            return false;
        }
    }

    private static boolean hasTls13(ByteBuf versions) {
        while (versions.isReadable()) {
            if (versions.readUnsignedShort() == TLS_13) {
                return true;
            }
        }
        return false;
    }
}
