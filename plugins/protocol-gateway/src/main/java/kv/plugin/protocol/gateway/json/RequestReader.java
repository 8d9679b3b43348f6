package kv.plugin.protocol.gateway.json;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.ElementLimit;

/// Reads the JSON objects of one request body as messages. White space between the objects is
/// optional. Not thread-safe.
public final class RequestReader {

    /// Maximum nesting depth of messages, the same as for gRPC: 128 nested transactions.
    private static final int MAX_MESSAGE_DEPTH = 260;
    /// Maximum nesting depth of JSON objects. A nested transaction takes three JSON levels and two
    /// messages.
    private static final int MAX_JSON_DEPTH = MAX_MESSAGE_DEPTH * 3 / 2;

    private static final Pattern PLACE = Pattern.compile(" at line \\d+ column \\d+");
    private static final byte BYTE_ORDER_MARK = (byte) 0xef;

    private final JsonReader json;
    private final boolean marked;
    private boolean begun;
    /// Counts the elements of the message that is being read.
    private ElementLimit elements;

    /// @param body the request body, JSON in UTF-8
    public RequestReader(byte[] body) {
        marked = body.length > 0 && body[0] == BYTE_ORDER_MARK;
        json = new JsonReader(new InputStreamReader(
                new ByteArrayInputStream(body), StandardCharsets.UTF_8.newDecoder()));
        json.setStrictness(Strictness.STRICT);
        json.setNestingLimit(MAX_JSON_DEPTH);
    }

    /// Reads the first message of a body. If the body is empty, returns an empty message. Anything
    /// after the first JSON object is ignored, as in etcd.
    ///
    /// @param type parser of the message type
    /// @throws KvException `InvalidArgument` if the body is malformed
    public static <M extends MessageLite> M only(Parser<M> type, byte[] body) {
        return new RequestReader(body).next(type).orElseGet(() -> empty(type));
    }

    /// Reads the next message.
    ///
    /// @param type parser of the message type
    /// @return the message; empty at the end of the body
    /// @throws KvException `InvalidArgument` if the next JSON value is malformed
    public <M extends MessageLite> Optional<M> next(Parser<M> type) {
        if (marked) {
            // Gson would skip a byte order mark, but etcd rejects it.
            throw refusal("invalid JSON: a byte order mark");
        }
        try {
            if (firstToken() == JsonToken.END_DOCUMENT) {
                return Optional.empty();
            }
            Message empty = (Message) empty(type);
            Message.Builder message = empty.newBuilderForType();
            elements = new ElementLimit(empty.getClass());
            fill(message, 0);
            @SuppressWarnings("unchecked") // the builder of the message type returns that type
            M read = (M) message.build();
            return Optional.of(read);
        } catch (EOFException e) {
            throw refusal("unexpected EOF");
        } catch (MalformedJsonException e) {
            throw refusal("invalid JSON" + place(e.getMessage()));
        } catch (CharacterCodingException e) {
            throw refusal("invalid JSON: the body is not UTF-8");
        } catch (IOException e) {
            throw new IllegalStateException("a body in memory cannot be read", e);
        }
    }

    /// Returns the position in Gson's error message, such as ` at line 1 column 5`. The rest of
    /// that message is advice for programmers, which clients do not need.
    private static String place(String message) {
        Matcher place = PLACE.matcher(message);
        return place.find() ? place.group() : "";
    }

    private static <M extends MessageLite> M empty(Parser<M> type) {
        try {
            return type.parseFrom(ByteString.EMPTY);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("an empty message cannot be read", e);
        }
    }

    /// Peeks at the first token of a message. In strict mode Gson accepts only one value per
    /// document, so the reader is lenient for this token. Any invalid token that this lets through
    /// is not the start of an object, and the caller rejects it.
    private JsonToken firstToken() throws IOException {
        if (begun) {
            json.setStrictness(Strictness.LENIENT);
        }
        begun = true;
        try {
            return json.peek();
        } catch (EOFException e) {
            return JsonToken.END_DOCUMENT;
        } finally {
            json.setStrictness(Strictness.STRICT);
        }
    }

    private void fill(Message.Builder message, int depth) throws IOException {
        if (depth > MAX_MESSAGE_DEPTH) {
            throw refusal("proto: exceeded max recursion depth");
        }
        expect(JsonToken.BEGIN_OBJECT);
        json.beginObject();
        Set<Object> seen = new HashSet<>();
        while (json.hasNext()) {
            String name = json.nextName();
            Optional<FieldDescriptor> field = find(message.getDescriptorForType(), name);
            if (field.isEmpty()) {
                json.skipValue();
                continue;
            }
            if (!seen.add(field.get())) {
                throw refusal("proto: duplicate field \"" + name + "\"");
            }
            if (json.peek() == JsonToken.NULL) {
                json.nextNull();
                continue;
            }
            OneofDescriptor choice = field.get().getRealContainingOneof();
            if (choice != null && !seen.add(choice)) {
                throw refusal("proto: error parsing \"" + name + "\", oneof "
                        + choice.getFullName() + " is already set");
            }
            read(message, field.get(), depth);
        }
        json.endObject();
    }

    /// Messages have few fields, and Protobuf's lookup would build and hash a qualified name.
    private static Optional<FieldDescriptor> find(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (name.equals(field.getName()) || name.equals(field.getJsonName())) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    private void read(Message.Builder message, FieldDescriptor field, int depth)
            throws IOException {
        if (!field.isRepeated()) {
            value(message, field, depth).ifPresent(value -> message.setField(field, value));
            return;
        }
        expect(JsonToken.BEGIN_ARRAY);
        json.beginArray();
        while (json.hasNext()) {
            elements.add(1);
            value(message, field, depth)
                    .ifPresent(value -> message.addRepeatedField(field, value));
        }
        json.endArray();
    }

    private Optional<Object> value(Message.Builder message, FieldDescriptor field, int depth)
            throws IOException {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return Scalars.read(json, field);
        }
        Message.Builder inner = message.newBuilderForField(field);
        fill(inner, depth + 1);
        return Optional.of(inner.build());
    }

    private void expect(JsonToken token) throws IOException {
        JsonToken found = json.peek();
        if (found != token) {
            throw refusal("proto: syntax error: unexpected token " + Scalars.shown(json, found));
        }
    }

    static KvException refusal(String text) {
        return new KvException(StatusCode.INVALID_ARGUMENT, text);
    }
}
