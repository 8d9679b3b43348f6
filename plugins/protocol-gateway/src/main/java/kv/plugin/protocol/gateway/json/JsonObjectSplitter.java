package kv.plugin.protocol.gateway.json;

import java.io.ByteArrayOutputStream;

/// Splits a request body that arrives in arbitrary chunks at the ends of its JSON objects. It only
/// follows braces and strings; [RequestReader] finds the errors. Not thread-safe.
public final class JsonObjectSplitter {

    private ByteArrayOutputStream incompleteObject = new ByteArrayOutputStream(0);
    private int depth;
    private boolean inString;
    private boolean escaped;

    /// Adds the next chunk of the body.
    ///
    /// @return the text up to the beginning of an incomplete object; may be empty
    public byte[] add(byte[] piece) {
        int end = 0;
        for (int i = 0; i < piece.length; i++) {
            scanByte(piece[i]);
            end = depth == 0 ? i + 1 : end;
        }
        byte[] whole = new byte[0];
        if (end > 0) {
            incompleteObject.write(piece, 0, end);
            whole = incompleteObject.toByteArray();
            incompleteObject = new ByteArrayOutputStream(0);
        }
        incompleteObject.write(piece, end, piece.length - end);
        return whole;
    }

    private void scanByte(byte next) {
        if (inString) {
            inString = escaped || next != '"';
            escaped = !escaped && next == '\\';
        } else if (next == '{') {
            depth++;
        } else if (depth > 0) {
            inString = next == '"';
            depth -= next == '}' ? 1 : 0;
        }
    }

    /// The number of buffered bytes of the incomplete object.
    public int bufferedBytes() {
        return incompleteObject.size();
    }
}
