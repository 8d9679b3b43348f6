package kv.admin.frame;

import java.math.BigInteger;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import kv.api.text.SizeText;
import kv.client.leases.LeaseSeconds;

/// Reads the numbers that users type or paste, in every form that the console or kvsh prints. Pages
/// send the text of a field as it is, so that each kind of number has one parser. Stateless.
///
/// The methods throw a [Refusal] that shows an accepted form.
public final class TypedNumbers {

    /// Commas only between groups of three digits, because `1,5` may mean a fraction.
    private static final Pattern WHOLE =
            Pattern.compile("-?(?:[0-9]{1,18}|[0-9]{1,3}(?:,[0-9]{3}){1,5})");
    private static final Pattern LEASE_ID = Pattern.compile("-?[0-9a-fA-F]{1,16}");
    /// Too long for a hexadecimal ID.
    private static final Pattern DECIMAL_LEASE_ID = Pattern.compile("-?[1-9][0-9]{16,18}");

    private TypedNumbers() {
    }

    /// Reads a revision or a count, such as `4438` or `4,438`; empty for any other text.
    public static OptionalLong findWhole(String text) {
        String number = text.strip();
        return WHOLE.matcher(number).matches()
                ? OptionalLong.of(Long.parseLong(number.replace(",", ""))) : OptionalLong.empty();
    }

    /// Like [#findWhole], but refuses any other text.
    public static long whole(String text) {
        return findWhole(text).orElseThrow(() -> refusal(text, "a whole number, such as 4438"));
    }

    /// Reads the ID of a lease: hexadecimal, with or without leading zeros, or as the long decimal
    /// number that JSON output has. An empty text is 0, for no lease.
    public static long leaseId(String text) {
        return text.isBlank() ? 0 : findLeaseId(text).orElseThrow(
                () -> refusal(text, "the hexadecimal ID of a lease, such as 694d81a1b2c3d4e5"));
    }

    private static OptionalLong findLeaseId(String text) {
        String digits = text.strip();
        boolean isHex = LEASE_ID.matcher(digits).matches();
        if (!isHex && !DECIMAL_LEASE_ID.matcher(digits).matches()) {
            return OptionalLong.empty();
        }
        var id = new BigInteger(digits, isHex ? 16 : 10);
        return isHex || id.bitLength() < Long.SIZE
                ? OptionalLong.of(id.longValue()) : OptionalLong.empty();
    }

    /// Reads a size by the rules of [SizeText#parse], which flags and kvsh follow too.
    public static long bytes(String text) {
        return SizeText.parse(text.strip())
                .orElseThrow(() -> refusal(text, "a size, such as 500 MiB or 1.5 GiB"));
    }

    /// Reads a positive duration, such as `3600`, `1h30m`, `5 min` or `3 days`.
    public static long seconds(String text) {
        String brief = text.toLowerCase(Locale.ROOT)
                .replaceAll("\\s*(?:(d)ays?|(h)ours?|(m)in(?:utes?)?|(s)ec(?:onds?)?|([dhms]))\\s*",
                        "$1$2$3$4$5").strip();
        long seconds = findWhole(brief).orElseGet(() -> LeaseSeconds.parse(brief).orElse(0));
        if (seconds <= 0) {
            throw refusal(text, "a duration, such as 90 s, 15 min, 2 h or 7 days");
        }
        return seconds;
    }

    private static Refusal refusal(String text, String expected) {
        return Refusal.invalid("\"" + text + "\" is not " + expected + ".");
    }
}
