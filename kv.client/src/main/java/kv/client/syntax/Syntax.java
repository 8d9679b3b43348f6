package kv.client.syntax;

import com.google.protobuf.ByteString;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The syntax that a value should have.
public enum Syntax {
    /// JSON without comments, and with unique names.
    JSON(".json"),
    /// One or more documents of YAML 1.2.
    YAML(".yaml"),
    /// Anything else, which is not checked.
    TEXT(".txt");

    private static final Pattern JSON_START =
            Pattern.compile("\\s*+(?:\\{\\s*+\"|\\[\\s*+[\"{])");
    private static final Pattern BRACKET = Pattern.compile("\\s*+[{\\[]");
    private static final Pattern YAML_START = Pattern.compile("---\\R|%YAML ");

    private final String extension;

    Syntax(String extension) {
        this.extension = extension;
    }

    /// Recognizes the syntax by the end of the key, or else by the value.
    public static Syntax of(ByteString key, ByteString value) {
        if (!value.isValidUtf8()) {
            return TEXT;
        }
        String name = key.toStringUtf8().toLowerCase(Locale.ROOT);
        if (name.endsWith(JSON.extension)) {
            return JSON;
        }
        if (name.endsWith(YAML.extension) || name.endsWith(".yml")) {
            return YAML;
        }
        String text = withoutByteOrderMark(value);
        if (BRACKET.matcher(text).lookingAt()) {
            // A section of an INI file and a template begin with a bracket too.
            return JSON_START.matcher(text).lookingAt() || JsonCheck.firstError(text).isEmpty()
                    ? JSON : TEXT;
        }
        return YAML_START.matcher(text).lookingAt() || YamlCheck.isStructured(text) ? YAML : TEXT;
    }

    /// Returns the syntax of an edited value that had this syntax. JSON and YAML stay, because a
    /// broken text may no longer be recognized.
    public Syntax afterEdit(ByteString key, ByteString edited) {
        return this == TEXT ? of(key, edited) : this;
    }

    /// Returns the first mistake; empty if the value has this syntax.
    public Optional<SyntaxError> check(ByteString value) {
        if (this == TEXT) {
            return Optional.empty();
        }
        String text = withoutByteOrderMark(value);
        if (!value.isValidUtf8()) {
            return Optional.of(new SyntaxError(
                    this, lineAt(text, text.indexOf('\uFFFD')), "the text is not UTF-8"));
        }
        return this == JSON ? JsonCheck.firstError(text) : YamlCheck.firstError(text);
    }

    /// The end of a file's name by which editors know this syntax, such as `.json`.
    public String extension() {
        return extension;
    }

    static int lineAt(String text, int index) {
        return (int) text.substring(0, index + 1).lines().count();
    }

    private static String withoutByteOrderMark(ByteString value) {
        String text = value.toStringUtf8();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
