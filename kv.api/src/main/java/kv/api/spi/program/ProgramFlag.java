package kv.api.spi.program;

/// Definition of a command-line flag.
///
/// @param name the flag's name without dashes
/// @param kind the type of its value
/// @param standard the default value, as text
/// @param help a few words for the help text
public record ProgramFlag(String name, Kind kind, String standard, String help) {

    /// The type of a flag's value.
    public enum Kind {
        /// Any text.
        TEXT,
        /// Texts separated by commas; the flag can be repeated.
        WORDS,
        /// `true` or `false`; without a value it is true.
        SWITCH,
        /// A duration in Go's format, such as `1m30s`.
        DURATION,
        /// A whole number. If the flag's name ends in `-bytes`, users can also give a size such as
        /// `4MiB`; the program gets the number of bytes.
        NUMBER,
        /// A whole number that is not negative.
        COUNT
    }
}
