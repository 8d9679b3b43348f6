package kv.plugin.protocol.http2.header;

import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.Set;
import kv.transport.http.HttpSite;

/// Receives the fields of a header block from the HPACK decoder. Each connection has one, which is
/// reused for every block. Clients repeat the same fields, and the decoder returns the same objects
/// from its table for them, so a request equal to the previous one shares its [RequestHead]
/// without another check.
public final class RequestFields extends DefaultHttp2Headers {

    private static final AsciiString[] PSEUDO = {
        AsciiString.cached(":method"), AsciiString.cached(":scheme"),
        AsciiString.cached(":path"), AsciiString.cached(":authority")};

    /// Connection-specific header fields, which HTTP/2 does not permit (RFC 9113 §8.2.2).
    private static final Set<AsciiString> OF_CONNECTIONS = Set.of(
            AsciiString.cached("connection"), AsciiString.cached("keep-alive"),
            AsciiString.cached("proxy-connection"), AsciiString.cached("transfer-encoding"),
            AsciiString.cached("upgrade"));

    private static final int USUAL_SIZE = 32;
    private static final int MAX_KEPT_ENCODED_BYTES = 512;

    private AsciiString[] block = new AsciiString[USUAL_SIZE];
    /// The number of fields in the block, of which `block` has only those within the limit.
    private int fieldCount;
    private int encodedBytes;
    private int textBytes;
    private int size;
    private int previousSize;
    private boolean repeated;
    private RequestHead previous;
    private RequestHead head;

    RequestFields() {
        super(false, false, 2);
    }

    /// The fields of a request that did not arrive as an HTTP/2 frame.
    ///
    /// @param namesAndValues alternating, pseudo-header fields first
    public static RequestFields of(CharSequence... namesAndValues) {
        var fields = new RequestFields().begin();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.add(AsciiString.of(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return fields;
    }

    /// Starts the next block. The previous one may be reused only if it was read as a request, not
    /// if it was rejected or contained trailers.
    RequestFields begin() {
        previous = head;
        head = null;
        previousSize = size;
        size = 0;
        fieldCount = 0;
        textBytes = 0;
        repeated = true;
        return this;
    }

    @Override
    public Http2Headers add(CharSequence name, CharSequence value) {
        textBytes += name.length() + value.length();
        if (++fieldCount > HttpSite.MAX_HEADER_FIELDS) {
            return this;
        }
        if (size == block.length) {
            block = Arrays.copyOf(block, size * 2);
        }
        repeated &= size < previousSize && block[size] == name && block[size + 1] == value;
        block[size++] = (AsciiString) name;
        block[size++] = AsciiString.of(value);
        return this;
    }

    @Override
    public int size() {
        return size / 2;
    }

    boolean tooMany() {
        return fieldCount > HttpSite.MAX_HEADER_FIELDS;
    }

    void setEncodedBytes(int bytes) {
        encodedBytes = bytes;
    }

    /// The length of the block as the client has sent it.
    public int encodedBytes() {
        return encodedBytes;
    }

    /// The length of all names and values.
    public int textBytes() {
        return textBytes;
    }

    /// Drops the block, unless it is a small request. A long block has fields that are not in
    /// HPACK's table, so it cannot repeat, and would be the only holder of their memory.
    void forgetIfLarge() {
        if (head == null || encodedBytes > MAX_KEPT_ENCODED_BYTES || size > 2 * USUAL_SIZE) {
            block = new AsciiString[USUAL_SIZE];
            size = 0;
            head = null;
        } else if (size < previousSize) {
            Arrays.fill(block, size, previousSize, null);
        }
        previous = null;
    }

    void print(HeaderLog log) {
        for (int i = 0; i < size; i += 2) {
            log.print(block[i], block[i + 1]);
        }
    }

    /// Whether the block is valid as trailers: they must not contain pseudo-header fields. Other
    /// fields are not checked, because this server ignores them.
    public boolean areTrailers() {
        for (int i = 0; i < size; i += 2) {
            if (isPseudo(block[i])) {
                return false;
            }
        }
        return true;
    }

    /// Reads the block as the header fields of a request. Returns null if it is malformed.
    public RequestHead request() {
        if (repeated && size == previousSize && previous != null) {
            head = previous;
            return head;
        }
        AsciiString[] pseudo = new AsciiString[PSEUDO.length];
        int at = 0;
        while (at < size && isPseudo(block[at])) {
            if (!takePseudo(pseudo, block[at], block[at + 1])) {
                return null;
            }
            at += 2;
        }
        if (!isComplete(pseudo)) {
            return null;
        }
        for (int i = at; i < size; i += 2) {
            if (!isValid(block[i], block[i + 1])) {
                return null;
            }
        }
        var request = new RequestHead(pseudo, Arrays.copyOfRange(block, at, size));
        // With several hosts, access control might check one and a proxy might use another.
        head = request.count("host") > 1 ? null : request;
        return head;
    }

    private static boolean isPseudo(AsciiString name) {
        return !name.isEmpty() && name.byteAt(0) == ':';
    }

    /// @return false if the field is unknown, occurs twice or has an invalid value
    private static boolean takePseudo(AsciiString[] pseudo, AsciiString name, AsciiString value) {
        for (int i = 0; i < PSEUDO.length; i++) {
            if (PSEUDO[i].equals(name)) {
                boolean first = pseudo[i] == null;
                pseudo[i] = value;
                return first && isValue(value);
            }
        }
        return false;
    }

    /// Whether all required pseudo-header fields are present: all except the authority. The path
    /// must not be empty (RFC 9113 §8.3.1).
    private static boolean isComplete(AsciiString[] pseudo) {
        for (int i = 0; i < 3; i++) {
            if (pseudo[i] == null || pseudo[i].isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static boolean isValid(AsciiString name, AsciiString value) {
        boolean otherTe = name.contentEquals("te") && !value.contentEqualsIgnoreCase("trailers");
        return isName(name) && !OF_CONNECTIONS.contains(name) && !otherTe && isValue(value);
    }

    /// Whether a field name is valid: it has only visible characters, no upper case and no colon
    /// (RFC 9113 §8.2.1).
    private static boolean isName(AsciiString name) {
        for (int i = 0; i < name.length(); i++) {
            byte c = name.byteAt(i);
            if (c <= ' ' || c == 0x7F || c == ':' || c >= 'A' && c <= 'Z') {
                return false;
            }
        }
        return !name.isEmpty();
    }

    /// Whether a value has no control character except the tab, as etcd requires.
    private static boolean isValue(AsciiString value) {
        for (int i = 0; i < value.length(); i++) {
            byte c = value.byteAt(i);
            if (c >= 0 && c < ' ' && c != '\t' || c == 0x7F) {
                return false;
            }
        }
        return true;
    }
}
