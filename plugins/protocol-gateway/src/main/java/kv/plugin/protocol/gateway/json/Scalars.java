package kv.plugin.protocol.gateway.json;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import kv.api.KvException;

/// Reads JSON values of scalar fields: numbers, strings, bytes, booleans and enums.
final class Scalars {

    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    /// Maximum number of digits of a number, because the time to convert it grows with the square
    /// of its length.
    private static final int MAX_DIGITS = 100;
    private static final int SHOWN_CHARACTERS = 100;

    private Scalars() {
    }

    /// Reads the next JSON value as a value of the field.
    ///
    /// @return the value; empty for an unknown enum name
    /// @throws KvException if the value has the wrong type
    static Optional<Object> read(JsonReader json, FieldDescriptor field) throws IOException {
        JsonToken token = json.peek();
        boolean text = token == JsonToken.STRING;
        boolean number = token == JsonToken.NUMBER;
        if (!text && !number && token != JsonToken.BOOLEAN) {
            throw invalid(field, shown(json, token));
        }
        if (token == JsonToken.BOOLEAN) {
            boolean flag = json.nextBoolean();
            if (field.getJavaType() != FieldDescriptor.JavaType.BOOLEAN) {
                throw invalid(field, String.valueOf(flag));
            }
            return Optional.of(flag);
        }
        String literal = json.nextString();
        try {
            return switch (field.getType()) {
                case BYTES -> Optional.of(bytes(given(text, literal)));
                case STRING -> Optional.of(wellFormed(given(text, literal)));
                case ENUM -> text ? named(field.getEnumType(), literal)
                        : Optional.of(field.getEnumType().findValueByNumberCreatingIfUnknown(
                                (int) signed(literal, Integer.MIN_VALUE, Integer.MAX_VALUE)));
                case INT64 -> Optional.of(signed(literal, Long.MIN_VALUE, Long.MAX_VALUE));
                case UINT64 -> Optional.of(unsigned(literal));
                case INT32 -> Optional.of(
                        (int) signed(literal, Integer.MIN_VALUE, Integer.MAX_VALUE));
                case UINT32 -> Optional.of((int) signed(literal, 0, 0xffff_ffffL));
                default -> throw new IllegalArgumentException("etcd has no field of this type");
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw invalid(field, text ? quoted(literal) : literal);
        }
    }

    private static String given(boolean text, String literal) {
        if (!text) {
            throw new IllegalArgumentException("a number instead of a string");
        }
        return literal;
    }

    /// Decodes base64: standard or URL alphabet, with or without padding, line breaks ignored.
    private static ByteString bytes(String base64) {
        boolean forUrls = base64.indexOf('-') >= 0 || base64.indexOf('_') >= 0;
        Base64.Decoder decoder = forUrls ? Base64.getUrlDecoder() : Base64.getDecoder();
        String oneLine = base64.indexOf('\n') < 0 && base64.indexOf('\r') < 0
                ? base64 : base64.replace("\n", "").replace("\r", "");
        return UnsafeByteOperations.unsafeWrap(decoder.decode(oneLine));
    }

    /// Returns the text. Rejects it if it contains an unpaired surrogate, which has no UTF-8
    /// encoding.
    private static String wellFormed(String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("unpaired surrogate");
        }
        return text;
    }

    private static Optional<Object> named(EnumDescriptor type, String name) {
        return Optional.ofNullable(type.findValueByName(name));
    }

    private static long signed(String literal, long least, long most) {
        long value = isPlain(literal) ? Long.parseLong(literal) : number(literal).longValueExact();
        if (value < least || value > most) {
            throw new ArithmeticException("out of range");
        }
        return value;
    }

    /// Whether a number has only digits, without a zero in front, which is the usual form.
    private static boolean isPlain(String literal) {
        for (int i = 0; i < literal.length(); i++) {
            if (literal.charAt(i) < (i == 0 ? '1' : '0') || literal.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /// Parses an unsigned number. Checks the exponent first: for `1e-500000000` the conversion
    /// would compute that power of ten, which takes minutes of CPU time.
    private static long unsigned(String literal) {
        BigDecimal value = number(literal).stripTrailingZeros();
        if (value.signum() < 0 || value.scale() > 0
                || (long) value.precision() - value.scale() > Long.SIZE) {
            throw new ArithmeticException("out of range");
        }
        BigInteger whole = value.toBigIntegerExact();
        if (whole.bitLength() > Long.SIZE) {
            throw new ArithmeticException("out of range");
        }
        return whole.longValue();
    }

    private static BigDecimal number(String literal) {
        if (literal.length() > MAX_DIGITS || !NUMBER.matcher(literal).matches()) {
            throw new IllegalArgumentException("not a number");
        }
        return new BigDecimal(literal);
    }

    private static KvException invalid(FieldDescriptor field, String value) {
        String type = field.getType() == FieldDescriptor.Type.ENUM
                ? "enum" : field.getType().name().toLowerCase(Locale.ROOT);
        return RequestReader.refusal("proto: invalid value for " + type + " field "
                + field.getJsonName() + ": " + value);
    }

    /// Reads the next token and formats it for an error message.
    static String shown(JsonReader json, JsonToken token) throws IOException {
        return switch (token) {
            case BEGIN_OBJECT -> "{";
            case BEGIN_ARRAY -> "[";
            case STRING -> quoted(json.nextString());
            case NUMBER -> json.nextString();
            case BOOLEAN -> String.valueOf(json.nextBoolean());
            case NULL -> "null";
            default -> token.toString();
        };
    }

    private static String quoted(String text) {
        return '"' + (text.length() <= SHOWN_CHARACTERS
                ? text : text.substring(0, SHOWN_CHARACTERS) + "…") + '"';
    }
}
