package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kv.client.diff.Hunk;
import kv.client.diff.ValueText;
import kv.client.values.PartCount;

/// A part in which two values differ, with some equal lines around it.
///
/// @param title the line numbers, as in `diff -u`
/// @param lines the lines of both values
public record Part(String title, List<Line> lines) {

    private static final int CONTEXT_LINES = 3;
    private static final int MAX_SHOWN_LINES = 10_000;
    private static final int MAX_COMPARED_PARTS = 250_000;

    /// A line.
    ///
    /// @param kind `same`, `removed` or `added`
    public record Line(String kind, String text) {
    }

    /// Compares two values. The result is empty if they are equal.
    public static List<Part> compare(ByteString from, ByteString to) {
        if (from.equals(to)) {
            return List.of();
        }
        long partCount = Stream.of(from, to).mapToLong(
                value -> Math.max(PartCount.ofLines(value), PartCount.ofJsonElements(value))).sum();
        return partCount > MAX_COMPARED_PARTS ? tooLarge()
                : ValueWork.alone(() -> of(ValueText.compare(from, to, CONTEXT_LINES)));
    }

    private static List<Part> tooLarge() {
        return List.of(new Part("Too many lines to compare here. Use kvsh diff.", List.of()));
    }

    private static List<Part> of(List<Hunk> hunks) {
        if (hunks.stream().mapToInt(hunk -> hunk.lines().size()).sum() > MAX_SHOWN_LINES) {
            return tooLarge();
        }
        return hunks.stream()
                .map(hunk -> new Part(hunk.title(), hunk.lines().stream()
                        .map(line -> new Line(line.kind().name().toLowerCase(Locale.ROOT),
                                line.text())).toList())).toList();
    }
}
