package kv.server.flags.table;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kv.api.text.GoDuration;
import kv.server.flags.text.BadValue;
import kv.server.flags.text.UrlText;

/// The types of flag values. Each parses and checks a value as Go's flag package or etcd does.
public enum FlagType {
    /// Any text.
    TEXT {
        @Override
        public Object parse(String text) {
            return text;
        }
    },
    /// `true` or `false`. Without a value it is true; the next argument is never its value.
    BOOL {
        @Override
        public Object parse(String text) {
            if (TRUE.contains(text)) {
                return true;
            }
            if (FALSE.contains(text)) {
                return false;
            }
            throw new BadValue("parse error");
        }
    },
    /// Used without a value like a boolean, but accepts any text as its value. Only flags of very
    /// old etcd versions have this type.
    SWITCH {
        @Override
        public Object parse(String text) {
            return text;
        }
    },
    /// A signed 64-bit integer.
    INT {
        @Override
        public Object parse(String text) {
            return number(
                    text, BigInteger.valueOf(Long.MIN_VALUE), BigInteger.valueOf(Long.MAX_VALUE));
        }
    },
    /// An unsigned 64-bit integer. [kv.server.flags.FlagValues] limits it to [Long#MAX_VALUE].
    UINT {
        @Override
        public Object parse(String text) {
            return number(text, BigInteger.ZERO, BigInteger.TWO.pow(64).subtract(BigInteger.ONE));
        }
    },
    /// An unsigned 32-bit integer.
    UINT32 {
        @Override
        public Object parse(String text) {
            String where = "strconv.ParseUint: parsing \"" + text + "\": ";
            try {
                return number(text, BigInteger.ZERO, BigInteger.valueOf(0xFFFF_FFFFL));
            } catch (BadValue e) {
                boolean range = e.getMessage().equals(OUT_OF_RANGE);
                throw new BadValue(where + (range ? OUT_OF_RANGE : "invalid syntax"));
            }
        }
    },
    /// A duration in Go's format; the value is in nanoseconds.
    DURATION {
        @Override
        public Object parse(String text) {
            return GoDuration.parseNs(text).orElseThrow(() -> new BadValue("parse error"));
        }
    },
    /// URLs separated by commas.
    URLS {
        @Override
        public Object parse(String text) {
            return UrlText.list(text);
        }
    },
    /// Web origins separated by commas: URLs, or `*`. May be empty.
    ORIGINS {
        @Override
        public Object parse(String text) {
            return text.isEmpty() ? List.of() : Arrays.stream(text.split(",", -1))
                    .map(origin -> origin.equals("*") ? origin : UrlText.ofEtcd(origin))
                    .map(Object::toString).toList();
        }
    },
    /// Words separated by commas.
    WORDS {
        @Override
        public Object parse(String text) {
            return List.of(text.split(",", -1));
        }
    },
    /// Feature gates: `name=bool`, separated by commas.
    GATES {
        @Override
        public Object parse(String text) {
            return FeatureGates.parse(text);
        }
    };

    private static final String OUT_OF_RANGE = "value out of range";
    /// A longer number is not read, because `BigInteger` takes quadratic time.
    private static final int MAX_NUMBER_CHARS = 400;
    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    /// Parses a value.
    ///
    /// @throws BadValue if the text is invalid
    public abstract Object parse(String text);

    /// Whether the flag can be used without a value. Then a value must follow after `=`.
    public boolean standsAlone() {
        return this == BOOL || this == SWITCH;
    }

    private static BigInteger number(String text, BigInteger least, BigInteger most) {
        if (text.length() > MAX_NUMBER_CHARS) {
            throw new BadValue(OUT_OF_RANGE);
        }
        BigInteger value;
        try {
            value = unprefixed(text.replace("_", ""));
        } catch (NumberFormatException e) {
            throw new BadValue("parse error");
        }
        if (value.signum() < 0 && least.signum() == 0) {
            throw new BadValue("parse error");
        }
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new BadValue(OUT_OF_RANGE);
        }
        return value;
    }

    private static BigInteger unprefixed(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        boolean negative = lower.startsWith("-");
        String digits = negative || lower.startsWith("+") ? lower.substring(1) : lower;
        if (digits.startsWith("-") || digits.startsWith("+")) {
            throw new NumberFormatException(text);
        }
        BigInteger size;
        if (digits.startsWith("0x")) {
            size = new BigInteger(digits.substring(2), 16);
        } else if (digits.startsWith("0b")) {
            size = new BigInteger(digits.substring(2), 2);
        } else if (digits.startsWith("0o")) {
            size = new BigInteger(digits.substring(2), 8);
        } else {
            size = new BigInteger(digits, digits.startsWith("0") && digits.length() > 1 ? 8 : 10);
        }
        return negative ? size.negate() : size;
    }
}
