package kv.api.spi.plugin;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import kv.api.text.GoDuration;

/// A setting of a plugin. It is required, unless it has a default. Immutable.
///
/// ```java
/// static final Setting<URI> ISSUER = Setting.of("issuer", "URL of the issuer", URI::create);
/// static final Setting<Duration> TIMEOUT =
///         Setting.duration("timeout", "time for one request").orElse("5s");
/// ```
///
/// @param key the `KEY` of `--plugin-option NAME.KEY=VALUE`
/// @param help a few words for `kvd plugins`
/// @param parser converts a text. It throws an [IllegalArgumentException] that says what is wrong
/// @param defaultText the default, as an operator would write it
/// @param <T> the type of the value
public record Setting<T>(
        String key, String help, Function<String, T> parser, Optional<String> defaultText) {

    /// A setting of any type.
    public static <T> Setting<T> of(String key, String help, Function<String, T> parser) {
        return new Setting<>(key, help, parser, Optional.empty());
    }

    /// A setting that takes any text.
    public static Setting<String> text(String key, String help) {
        return of(key, help, text -> text);
    }

    /// A setting that is `true` or `false`.
    public static Setting<Boolean> bool(String key, String help) {
        return of(key, help, text -> switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("it must be true or false");
        });
    }

    /// A whole number from `min` to `max`.
    public static Setting<Long> number(String key, String help, long min, long max) {
        String rule = "it must be a whole number from " + min + " to " + max;
        return of(key, help, text -> {
            try {
                return Optional.of(Long.parseLong(text)).filter(n -> n >= min && n <= max)
                        .orElseThrow(() -> new IllegalArgumentException(rule));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(rule, e);
            }
        });
    }

    /// A duration that is not negative, written as in kvd's flags: `250ms`, `1h30m`, `7d`.
    public static Setting<Duration> duration(String key, String help) {
        return of(key, help, text -> GoDuration.parseNsWithDays(text).stream().filter(ns -> ns >= 0)
                .mapToObj(Duration::ofNanos).findFirst().orElseThrow(() ->
                        new IllegalArgumentException("it must be a duration, such as 5s")));
    }

    /// Returns the same setting with a default.
    public Setting<T> orElse(String text) {
        return new Setting<>(key, help, parser, Optional.of(text));
    }

    /// Returns a setting that may be omitted. Its value is then empty, as it is for an empty text.
    public Setting<Optional<T>> optional() {
        return new Setting<>(key, help,
                text -> text.isEmpty() ? Optional.empty() : Optional.of(parser.apply(text)),
                Optional.of(""));
    }
}
