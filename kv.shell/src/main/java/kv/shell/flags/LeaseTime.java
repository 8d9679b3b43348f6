package kv.shell.flags;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.text.GoDuration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads the time of a lease: seconds as with etcdctl, or a duration with units. Stateless.
public final class LeaseTime implements ITypeConverter<Long> {

    /// The next step after a text that is no such time.
    public static final String ADVICE = "Give seconds, or a time with s, m, h or d, such as 1h30m.";

    /// Returns the seconds, rounded up so that no lease ends early; empty for any other text.
    public static OptionalLong parseSeconds(String text) {
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException noNumber) {
            return GoDuration.parseNsWithDays(text).stream().filter(ns -> ns > 0)
                    .map(ns -> Math.ceilDiv(ns, TimeUnit.SECONDS.toNanos(1))).findFirst();
        }
    }

    @Override
    public Long convert(String text) {
        return parseSeconds(text).orElseThrow(
                () -> new TypeConversionException("\"" + text + "\" is not a time. " + ADVICE));
    }
}
