package kv.admin.frame;

/// A parameter of a call: of the query for a call that reads, a field of the JSON body for one that
/// changes something.
///
/// @param name its name
/// @param type its type in JSON
/// @param required whether the call is refused without it
/// @param summary explanation for users of the API
public record Parameter(String name, Type type, boolean required, String summary) {

    /// The types in JSON. A [#KEY] or [#VALUE] named `x` may be any bytes, so it is text in `x`, or
    /// base64 in `x64`.
    public enum Type {
        /// Text.
        STRING,
        /// Text that must not be logged, such as a password.
        SECRET,
        /// A whole number, or the text of a field with one; see [TypedNumbers#findWhole].
        INTEGER,
        /// A whole number of bytes or seconds, or a text with a unit; see [TypedNumbers].
        AMOUNT,
        /// `true` or `false`.
        BOOLEAN,
        /// A list.
        ARRAY,
        /// A JSON object.
        OBJECT,
        /// A key, or the beginning of keys.
        KEY,
        /// A value, which is never logged.
        VALUE;

        /// Whether the parameter may be any bytes.
        public boolean isBytes() {
            return this == KEY || this == VALUE;
        }
    }
}
