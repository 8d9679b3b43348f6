package kv.api.json;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Consumer;
import kv.api.text.TextBuffer;
import kv.api.text.TextBuffer.Escapes;

/// Writes JSON without blanks, directly as UTF-8. It sets the commas, but does not check the
/// structure. Not thread-safe.
public final class JsonOutput {

    private static final int PIECE_BYTES = 8 << 10;
    private static final char LINE_SEPARATOR = 0x2028;
    private static final char PARAGRAPH_SEPARATOR = 0x2029;
    private static final Escapes USUAL = new Escapes(JsonOutput::escape);
    private static final Escapes HTML = new Escapes(
            next -> next == '<' || next == '>' || next == '&' ? numbered(next) : escape(next));

    private final TextBuffer text;
    private final Escapes escapes;
    /// Null if the text stays here until it is taken.
    private final Consumer<byte[]> pieces;
    private boolean afterValue;

    private JsonOutput(int expectedBytes, Escapes escapes, Consumer<byte[]> pieces) {
        text = new TextBuffer(expectedBytes);
        this.escapes = escapes;
        this.pieces = pieces;
    }

    /// Creates an output that keeps its text for [#take].
    public static JsonOutput of(int expectedBytes) {
        return new JsonOutput(expectedBytes, USUAL, null);
    }

    /// Creates an output like [#of] that also escapes `<`, `>` and `&`, as Go does.
    public static JsonOutput htmlSafe(int expectedBytes) {
        return new JsonOutput(expectedBytes, HTML, null);
    }

    /// Creates an output that hands over a long text in pieces, so that it need not fit into
    /// memory. A piece ends before a comma, and [#take] returns the last one.
    public static JsonOutput inPieces(int expectedBytes, Consumer<byte[]> pieces) {
        return new JsonOutput(expectedBytes, USUAL, pieces);
    }

    /// By how much the escapes of ASCII in [#htmlSafe] lengthen a string.
    public static long htmlSafeAddedBytes(String string) {
        return HTML.addedBytes(string.getBytes(StandardCharsets.UTF_8));
    }

    private static String escape(int next) {
        return switch (next) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> next < ' ' ? numbered(next) : null;
        };
    }

    private static String numbered(int character) {
        return "\\u".concat(HexFormat.of().toHexDigits((char) character));
    }

    /// Writes `{`.
    public JsonOutput beginObject() {
        return begin('{');
    }

    /// Writes `}`.
    public JsonOutput endObject() {
        return end('}');
    }

    /// Writes `[`.
    public JsonOutput beginArray() {
        return begin('[');
    }

    /// Writes `]`.
    public JsonOutput endArray() {
        return end(']');
    }

    private JsonOutput begin(char bracket) {
        nextValue().append(bracket);
        afterValue = false;
        return this;
    }

    private JsonOutput end(char bracket) {
        text.append(bracket);
        afterValue = true;
        return this;
    }

    /// Writes the name of the next value.
    public JsonOutput name(String name) {
        value(name);
        text.append(':');
        afterValue = false;
        return this;
    }

    /// Writes a string. An unpaired surrogate becomes `?`.
    public JsonOutput value(String string) {
        nextValue().append('"');
        if (string.indexOf(LINE_SEPARATOR) < 0 && string.indexOf(PARAGRAPH_SEPARATOR) < 0) {
            appendEscaped(string);
        } else {
            appendWithSeparators(string);
        }
        text.append('"');
        return this;
    }

    private void appendEscaped(String string) {
        text.append(string.getBytes(StandardCharsets.UTF_8), escapes);
    }

    /// Old JavaScript ends a line at these two characters, so Go escapes them.
    private void appendWithSeparators(String string) {
        int start = 0;
        for (int at = 0; at < string.length(); at++) {
            char next = string.charAt(at);
            if (next == LINE_SEPARATOR || next == PARAGRAPH_SEPARATOR) {
                appendEscaped(string.substring(start, at));
                text.append(numbered(next));
                start = at + 1;
            }
        }
        appendEscaped(string.substring(start));
    }

    /// Writes a number.
    public JsonOutput value(long number) {
        nextValue().append(number);
        return this;
    }

    /// Writes `true` or `false`.
    public JsonOutput value(boolean flag) {
        return literal(String.valueOf(flag));
    }

    /// Writes a number as a string.
    JsonOutput quoted(long number) {
        nextValue().append('"').append(number).append('"');
        return this;
    }

    /// Writes bytes as a string of base64.
    public JsonOutput base64(ByteString bytes) {
        nextValue().append('"').append(Base64.getEncoder().encode(bytes.toByteArray())).append('"');
        return this;
    }

    /// Writes a value that is JSON already.
    public JsonOutput literal(String json) {
        nextValue().append(json);
        return this;
    }

    /// Writes a value that is JSON in UTF-8 already.
    public JsonOutput literal(byte[] json) {
        nextValue().append(json);
        return this;
    }

    /// Writes a line feed, after which a new document begins.
    public JsonOutput endLine() {
        text.append('\n');
        afterValue = false;
        return this;
    }

    private TextBuffer nextValue() {
        if (afterValue) {
            if (pieces != null && text.size() >= PIECE_BYTES) {
                pieces.accept(text.take());
            }
            text.append(',');
        }
        afterValue = true;
        return text;
    }

    /// Returns the text that has not been taken or handed over yet.
    public byte[] take() {
        return text.take();
    }
}
