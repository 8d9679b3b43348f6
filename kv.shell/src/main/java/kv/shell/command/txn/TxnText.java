package kv.shell.command.txn;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareResult;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.shell.line.JsonFinder;
import kv.shell.line.TypedBytes;
import kv.shell.line.Variables;
import kv.shell.render.GoText;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import kv.shell.session.Place;

/// Parses the lines of a transaction in etcdctl's syntax: comparisons such as `value("a") = "1"`,
/// and operations such as `put a "x y"`.
///
/// Lines that make etcdctl panic (an unknown operator, a lease id that is not a number) are
/// rejected here as malformed.
public final class TxnText {

    // Quoted text is matched possessively (`*+`), because Java's regex engine uses stack space for
    // each repetition of a group that it may have to backtrack into.
    private static final Pattern COMPARISON = Pattern.compile(
            "(\\w+)\\(\"((?:[^\"\\\\]|\\\\.)*+)\"\\)\\s+(\\S+)\\s+\"((?:[^\"\\\\]|\\\\.)*+)\"");
    private static final Pattern TARGET =
            Pattern.compile("(\\w+)\\((?:\"([^\"]*)\"(?:\\) (\\S+))?)?.*");
    private static final Pattern WORD =
            Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*)'|(\\S+)");
    private static final int HEX = 16;

    private TxnText() {
    }

    /// Parses a comparison.
    ///
    /// @param place the place to which the key is relative
    /// @param expand replaces variables
    public static Compare comparison(String line, Place place, UnaryOperator<String> expand) {
        Matcher matcher = COMPARISON.matcher(line);
        if (!matcher.matches()) {
            Matcher target = TARGET.matcher(line);
            throw invalid("malformed comparison: " + line
                    + (target.matches() ? target.replaceFirst("; got $1(\"$2\") $3 \"\"") : ""));
        }
        Compare.Builder compare = Compare.newBuilder()
                .setKey(TypedBytes.of(place.key(expand.apply(unquoted(matcher.group(2))))))
                .setResult(result(matcher.group(3), line));
        ByteString value = TypedBytes.of(expand.apply(unquoted(matcher.group(4))));
        try {
            operand(compare, matcher.group(1), value, line);
        } catch (NumberFormatException e) {
            throw invalid("invalid txn compare request: " + line);
        }
        return compare.build();
    }

    private static CompareResult result(String operator, String line) {
        return switch (operator) {
            case "=" -> CompareResult.EQUAL;
            case "!=" -> CompareResult.NOT_EQUAL;
            case "<" -> CompareResult.LESS;
            case ">" -> CompareResult.GREATER;
            default -> throw invalid(
                    "malformed comparison: " + line + " (unknown operator " + operator + ")");
        };
    }

    private static void operand(
            Compare.Builder compare, String target, ByteString value, String line) {
        switch (target) {
            case "ver", "version" -> compare.setTarget(CompareTarget.VERSION)
                    .setVersion(Long.parseLong(value.toStringUtf8()));
            case "c", "create" -> compare.setTarget(CompareTarget.CREATE)
                    .setCreateRevision(Long.parseLong(value.toStringUtf8()));
            case "m", "mod" -> compare.setTarget(CompareTarget.MOD)
                    .setModRevision(Long.parseLong(value.toStringUtf8()));
            case "val", "value" -> compare.setTarget(CompareTarget.VALUE).setValue(value);
            case "lease" -> compare.setTarget(CompareTarget.LEASE)
                    .setLease(Long.parseLong(value.toStringUtf8(), HEX));
            default -> throw invalid(
                    "malformed comparison: " + line + " (unknown target " + target + ")");
        }
    }

    /// Splits an operation into words. Quotes and JSON keep spaces together.
    public static List<String> words(String line) {
        return words(line, UnaryOperator.identity());
    }

    /// Splits an operation into words.
    ///
    /// @param expand replaces variables, except in single quotes
    public static List<String> words(String line, UnaryOperator<String> expand) {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(line);
        var finder = new JsonFinder(line);
        int next = 0;
        while (matcher.find(next)) {
            Optional<String> json = finder.wordAt(matcher.start(), words.size() > 1)
                    .filter(word -> word.length() > matcher.group().length());
            next = matcher.start() + json.orElseGet(matcher::group).length();
            if (json.isPresent()) {
                words.add(expand.apply(json.get()));
            } else if (matcher.group(1) != null) {
                words.add(expand.apply(unquoted(matcher.group(1))));
            } else if (matcher.group(2) != null) {
                words.add(matcher.group(2));
            } else {
                words.add(Optional.of(expand.apply(matcher.group(3)))
                        .filter(word -> !word.isEmpty())
                        .orElseThrow(() -> invalid(Variables.EMPTY)));
            }
        }
        return words;
    }

    private static String unquoted(String text) {
        try {
            return TypedBytes.text(GoText.unescaped(text));
        } catch (NumberFormatException e) {
            throw invalid("invalid syntax: \"" + text + "\"");
        }
    }

    /// Creates the error for malformed input.
    public static CommandFailure invalid(String text) {
        return new CommandFailure(ExitCode.INVALID_INPUT, text);
    }
}
