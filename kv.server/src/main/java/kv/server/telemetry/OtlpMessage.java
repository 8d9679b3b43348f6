package kv.server.telemetry;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.StatusCode;

/// A message of the OpenTelemetry protocol (OTLP 1), written field by field. Confined to one
/// thread.
final class OtlpMessage {

    private static final int INTERNAL = 1;
    private static final int SERVER = 2;
    private static final int FAILED = 2;
    /// Flags of a span: it is sampled, and it is known whether its parent is in another process.
    private static final int SAMPLED = 0x101;
    private static final int REMOTE_PARENT = 0x200;
    /// The status codes that count as a fault of the server.
    private static final Set<StatusCode> FAULTS = Set.of(StatusCode.UNKNOWN,
            StatusCode.DEADLINE_EXCEEDED, StatusCode.UNIMPLEMENTED, StatusCode.INTERNAL,
            StatusCode.UNAVAILABLE, StatusCode.DATA_LOSS);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CodedOutputStream out = CodedOutputStream.newInstance(bytes);

    /// Writes a field of a message. May throw only because the output is a stream.
    private interface Field {
        void write() throws IOException;
    }

    /// The request that sends spans to a collector.
    ///
    /// @param resource attributes of this process
    static byte[] export(Map<String, Object> resource, List<Span> spans) {
        OtlpMessage all = new OtlpMessage()
                .message(1, new OtlpMessage().attributes(1, resource));
        for (Span.Scope scope : Span.Scope.values()) {
            List<Span> own = spans.stream().filter(span -> span.scope() == scope).toList();
            if (!own.isEmpty()) {
                OtlpMessage group = new OtlpMessage()
                        .message(1, new OtlpMessage().text(1, scope.text()));
                own.forEach(span -> group.message(2, of(span)));
                all.message(2, group);
            }
        }
        return new OtlpMessage().message(1, all).encoded();
    }

    private static OtlpMessage of(Span span) {
        boolean call = span.scope() == Span.Scope.CALL;
        OtlpMessage message = new OtlpMessage()
                .id(1, span.ids().trace()).id(2, span.ids().own());
        if (!span.ids().parent().isEmpty()) {
            message.id(4, span.ids().parent());
        }
        message.text(5, span.name()).number(6, call ? SERVER : INTERNAL)
                .fixed(7, span.startNs()).fixed(8, span.endNs()).attributes(9, span.attributes());
        if (FAULTS.contains(span.status())) {
            message.message(15, new OtlpMessage().text(2, span.error()).number(3, FAILED));
        }
        return message.flags(16, SAMPLED | (call ? REMOTE_PARENT : 0));
    }

    private OtlpMessage attributes(int field, Map<String, Object> attributes) {
        attributes.forEach((key, value) -> {
            OtlpMessage any = new OtlpMessage();
            switch (value) {
                case Boolean truth -> any.write(() -> any.out.writeBool(2, truth));
                case Number number -> any.number(3, number.longValue());
                default -> any.text(1, value.toString());
            }
            message(field, new OtlpMessage().text(1, key).message(2, any));
        });
        return this;
    }

    private OtlpMessage message(int field, OtlpMessage value) {
        return write(() -> out.writeByteArray(field, value.encoded()));
    }

    private OtlpMessage text(int field, String value) {
        return write(() -> out.writeString(field, value));
    }

    private OtlpMessage id(int field, String hex) {
        return write(() -> out.writeByteArray(field, HexFormat.of().parseHex(hex)));
    }

    private OtlpMessage number(int field, long value) {
        return write(() -> out.writeInt64(field, value));
    }

    private OtlpMessage fixed(int field, long value) {
        return write(() -> out.writeFixed64(field, value));
    }

    private OtlpMessage flags(int field, int value) {
        return write(() -> out.writeFixed32(field, value));
    }

    private OtlpMessage write(Field field) {
        try {
            field.write();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] encoded() {
        write(out::flush);
        return bytes.toByteArray();
    }
}
