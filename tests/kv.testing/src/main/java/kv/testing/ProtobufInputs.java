package kv.testing;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Makes inputs with which a test compares a decoder of Protobuf with the library.
public final class ProtobufInputs {

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int BYTES = 2;
    private static final int START_GROUP = 3;
    private static final int END_GROUP = 4;
    private static final int FIXED_32 = 5;

    private final Random random;

    private ProtobufInputs(long seed) {
        random = new Random(seed);
    }

    /// Returns the messages, followed by `count` variants. Their fields are reordered, repeated,
    /// unknown, of other wire types or overlong, and some are cut off or have a flipped bit.
    ///
    /// @param messages valid messages, with only numbers and bytes in fields 1 to 15
    public static List<byte[]> variants(long seed, int count, List<byte[]> messages) {
        var inputs = new ProtobufInputs(seed);
        List<byte[]> all = new ArrayList<>(messages);
        for (int i = 0; i < count; i++) {
            all.add(inputs.variant(messages));
        }
        return all;
    }

    /// Encodes a field that contains bytes, a text or a message.
    public static byte[] field(int number, byte[] content) {
        return join(List.of(varint(number << 3 | BYTES), varint(content.length), content));
    }

    private byte[] variant(List<byte[]> messages) {
        List<byte[]> fields = split(pick(messages));
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int at = random.nextInt(fields.size() + 1);
            switch (random.nextInt(5)) {
                case 0 -> Collections.shuffle(fields, random);
                case 1 -> fields.addAll(at, split(pick(messages)));
                case 2 -> fields.add(at, randomField(0));
                default -> {
                    if (at < fields.size()) {
                        fields.set(at, changed(fields.get(at)));
                    }
                }
            }
        }
        byte[] bytes = join(fields);
        if (bytes.length > 0 && random.nextInt(5) == 0) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        }
        return random.nextInt(8) == 0
                ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)) : bytes;
    }

    /// Gives a field another wire type, or pads its tag or the number that follows.
    private byte[] changed(byte[] field) {
        byte[] copy = field.clone();
        if (random.nextBoolean()) {
            copy[0] = (byte) (copy[0] & ~7 | random.nextInt(8));
            return copy;
        }
        int end = end(copy, random.nextInt(2));
        copy[end - 1] |= (byte) 0x80;
        byte[] padding = new byte[1 + random.nextInt(10)];
        Arrays.fill(padding, (byte) 0x80);
        padding[padding.length - 1] = (byte) (random.nextInt(4) == 0 ? 0x10 : 0);
        return join(List.of(Arrays.copyOf(copy, end), padding,
                Arrays.copyOfRange(copy, end, copy.length)));
    }

    private byte[] randomField(int depth) {
        int number = 1 + random.nextInt(random.nextBoolean() ? 8 : 2000);
        int type = random.nextInt(depth < 3 ? 6 : 3);
        return join(List.of(varint(number << 3 | type), switch (type) {
            case VARINT -> varint(random.nextLong() >>> random.nextInt(Long.SIZE));
            case FIXED_64 -> randomBytes(Long.BYTES);
            case BYTES -> join(List.of(varint(3), randomBytes(3)));
            case START_GROUP ->
                    join(List.of(randomField(depth + 1), varint(number << 3 | END_GROUP)));
            case FIXED_32 -> randomBytes(Integer.BYTES);
            default -> randomField(depth + 1);
        }));
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] pick(List<byte[]> messages) {
        return messages.get(random.nextInt(messages.size()));
    }

    private static List<byte[]> split(byte[] message) {
        List<byte[]> fields = new ArrayList<>();
        int start = 0;
        while (start < message.length) {
            int end = end(message, start + 1);
            if ((message[start] & 7) == BYTES) {
                int length = 0;
                for (int at = end - 1; at > start; at--) {
                    length = length << 7 | message[at] & 0x7f;
                }
                end += length;
            }
            fields.add(Arrays.copyOfRange(message, start, end));
            start = end;
        }
        return fields;
    }

    /// The offset after the number at an offset, or the end of the array.
    private static int end(byte[] bytes, int offset) {
        int at = offset;
        while (at < bytes.length - 1 && bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    private static byte[] varint(long number) {
        var bytes = new ByteArrayOutputStream();
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes.write((int) rest | 0x80);
        }
        bytes.write((int) rest);
        return bytes.toByteArray();
    }

    private static byte[] join(List<byte[]> parts) {
        var bytes = new ByteArrayOutputStream();
        parts.forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }
}
