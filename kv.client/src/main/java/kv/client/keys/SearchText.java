package kv.client.keys;

import com.google.protobuf.ByteString;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Predicate;

/// Turns the text of a search into a test for keys and values. Patterns have the syntax of RE2,
/// whose time is linear in the size of a value. Stateless.
public final class SearchText {

    private static final int MAX_PATTERN_BYTES = 500;
    /// Each instruction of a compiled pattern may run once for each character of a value.
    private static final int MAX_INSTRUCTIONS = 1_000;
    private static final int MAX_ESTIMATED_INSTRUCTIONS = 100_000;

    private SearchText() {
    }

    /// Returns a test of whether bytes contain the text, or a match of the pattern.
    ///
    /// @throws IllegalArgumentException if the text cannot be used; the message is for the user
    public static Predicate<ByteString> matcher(
            ByteString text, boolean ignoreCase, boolean isPattern) {
        if (!ignoreCase && !isPattern) {
            return new ByteSearch(text);
        }
        if (!text.isValidUtf8() || text.size() > MAX_PATTERN_BYTES) {
            throw new IllegalArgumentException("a pattern, or a text whose case is ignored, must be"
                    + " at most " + MAX_PATTERN_BYTES + " bytes of UTF-8");
        }
        Pattern pattern = compile(
                isPattern ? text.toStringUtf8() : Pattern.quote(text.toStringUtf8()), ignoreCase);
        return bytes -> pattern.matcher(bytes.toStringUtf8()).find();
    }

    private static Pattern compile(String source, boolean ignoreCase) {
        if (estimateInstructions(source) > MAX_ESTIMATED_INSTRUCTIONS) {
            throw tooComplex();
        }
        try {
            Pattern pattern = Pattern.compile(source, ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
            if (pattern.programSize() > MAX_INSTRUCTIONS) {
                throw tooComplex();
            }
            return pattern;
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("the pattern is not valid RE2: " + e.getDescription()
                    + "; write \\ before a sign to find the sign itself", e);
        }
    }

    /// RE2/J unrolls repetitions without a limit, so `((a{999}){999}){999}` would fill the heap.
    /// The estimate assumes that all repeated groups and quotations are nested in each other.
    private static double estimateInstructions(String source) {
        Matcher repetition =
                Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d+),?\\}").matcher(source);
        double size = source.length();
        double factor = 1;
        while (repetition.find()) {
            double count = Math.max(1, Double.parseDouble(repetition.group(2)));
            if (repetition.group(1) == null) {
                size += count;
            } else {
                factor *= count;
            }
        }
        return size * factor;
    }

    private static IllegalArgumentException tooComplex() {
        return new IllegalArgumentException(
                "the pattern is too complex; use * or + in place of large counts in { }");
    }
}
