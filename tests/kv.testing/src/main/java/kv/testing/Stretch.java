package kv.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that a parser needs time and memory in proportion to its input, and no deep stack.
///
/// An input is given as a template. Each `<<piece>>` in it is repeated until the text has the
/// wanted length, and `{n}` in a piece stands for the number of the repetition. One long text is
/// compared with many short ones of the same total length. Only the processor time and the
/// allocations of the calling thread count, so a busy machine does not change the result.
public final class Stretch {

    private static final Pattern PIECE = Pattern.compile("<<(.+?)>>", Pattern.DOTALL);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /// The number of short texts. The long one costs a quadratic parser so many times as much.
    private static final int PARTS = 64;
    private static final int ALLOWED_FACTOR = 8;
    private static final long ALLOWED_EXTRA_NANOS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final long ALLOWED_EXTRA_BYTES = 1 << 20;
    /// A measurement is repeated if it is too high, because it may include interpreted code.
    private static final int ATTEMPTS = 4;

    private final int limit;
    private final Parser parser;
    private final Class<? extends Exception> refusal;

    /// The code under test. It must do its work on the calling thread.
    @FunctionalInterface
    public interface Parser {

        /// Reads a text.
        void parse(String text) throws Exception;
    }

    private record Cost(long nanos, long bytes) {

        boolean isInProportionTo(Cost parts) {
            return nanos <= ALLOWED_FACTOR * parts.nanos + ALLOWED_EXTRA_NANOS
                    && bytes <= ALLOWED_FACTOR * parts.bytes + ALLOWED_EXTRA_BYTES;
        }
    }

    private Stretch(int limit, Parser parser, Class<? extends Exception> refusal) {
        this.limit = limit;
        this.parser = parser;
        this.refusal = refusal;
    }

    /// A check of a parser that must accept texts of up to `limit` characters.
    public static Stretch upTo(int limit, Parser parser) {
        return new Stretch(limit, parser, null);
    }

    /// The same check for a parser that may refuse a text with this exception.
    public Stretch orRefusedWith(Class<? extends Exception> type) {
        return new Stretch(limit, parser, type);
    }

    /// Stretches each template to the limit.
    ///
    /// @throws AssertionError if the cost grows faster than the text, or the parser fails
    public void check(String... templates) {
        for (String template : templates) {
            // The shorter text comes first, because a quadratic parser needs minutes at the limit.
            compare(template, limit / 8);
            compare(template, limit);
        }
    }

    private void compare(String template, int length) {
        String whole = text(template, length);
        String part = text(template, length / PARTS);
        String finding = "";
        for (int i = 0; i < ATTEMPTS; i++) {
            Cost ofWhole = measure(template, whole, 1);
            Cost ofParts = measure(template, part, PARTS);
            if (ofWhole.isInProportionTo(ofParts)) {
                return;
            }
            finding = " at " + length + " characters: " + ofWhole + ", but in parts " + ofParts;
        }
        throw new AssertionError("not linear: " + template + finding);
    }

    private Cost measure(String template, String text, int times) {
        long nanos = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < times; i++) {
            try {
                parser.parse(text);
            } catch (Exception | StackOverflowError e) {
                if (refusal == null || !refusal.isInstance(e)) {
                    throw new AssertionError(e.getClass().getName() + ": " + template + " at "
                            + text.length() + " characters", e);
                }
            }
        }
        return new Cost(THREADS.getCurrentThreadCpuTime() - nanos,
                THREADS.getCurrentThreadAllocatedBytes() - bytes);
    }

    /// The text of a template with at most this length, unless one repetition is longer.
    public static String text(String template, int length) {
        int fixedLength = PIECE.matcher(template).replaceAll("").length();
        int piecesLength = PIECE.matcher(template).results()
                .mapToInt(piece -> numbered(piece.group(1), 0).length()).sum();
        int times = Math.max(1, (length - fixedLength) / piecesLength);
        return PIECE.matcher(template)
                .replaceAll(piece -> Matcher.quoteReplacement(repeat(piece.group(1), times)));
    }

    private static String repeat(String piece, int times) {
        if (!piece.contains("{n}")) {
            return piece.repeat(times);
        }
        var text = new StringBuilder();
        for (int i = 0; i < times; i++) {
            text.append(numbered(piece, i));
        }
        return text.toString();
    }

    /// All numbers have seven digits, so that all repetitions have one length.
    private static String numbered(String piece, int number) {
        return piece.replace("{n}", Integer.toString(1_000_000 + number));
    }
}
