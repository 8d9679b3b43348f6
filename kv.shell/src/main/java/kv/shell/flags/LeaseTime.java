package kv.shell.flags;

import kv.client.leases.LeaseSeconds;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads a flag with [the time of a lease][LeaseSeconds]. Stateless.
public final class LeaseTime implements ITypeConverter<Long> {

    /// The next step after a text that is no such time.
    public static final String ADVICE = "Give seconds, or a time with s, m, h or d, such as 1h30m.";

    @Override
    public Long convert(String text) {
        return LeaseSeconds.parse(text).orElseThrow(
                () -> new TypeConversionException("\"" + text + "\" is not a time. " + ADVICE));
    }
}
