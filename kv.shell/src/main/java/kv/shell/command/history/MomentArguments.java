package kv.shell.command.history;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.text.TerminalEscaper;
import kv.client.history.RevisionOrTime;
import kv.client.history.RevisionPeriod;
import kv.client.history.RevisionTimes;
import kv.shell.command.access.Invocation;

/// The arguments of a command, divided into names and the revisions or times after them, such as
/// `@12` and `@5m`.
///
/// @param names the keys, folders or files
/// @param moments the revisions or times, as typed
public record MomentArguments(List<String> names, List<String> moments) {

    private static final String MOMENT_PATTERN = "@(-?[0-9][0-9a-zA-Z:.+ µ-]*"
            + "|(?i:now|today|yesterday|tomorrow|before)( .*)?)";
    /// The prefix that marks an argument as a name although it looks like a revision or time.
    private static final String NAME_MARKER = "./";

    /// Divides arguments into names and trailing revisions or times.
    ///
    /// @param names the number of leading arguments that are always names
    public static MomentArguments of(List<String> words, int names) {
        List<String> arguments = joinMoments(words, names);
        int first = arguments.size();
        while (first > names && isMoment(arguments.get(first - 1), first == 1)) {
            first--;
        }
        Stream<String> leading = Stream.concat(arguments.stream().limit(names),
                arguments.stream().limit(first).skip(names).map(MomentArguments::unmarked));
        return new MomentArguments(leading.toList(), arguments.subList(first, arguments.size()));
    }

    /// Divides the arguments of `get` and `watch`, whose second one may be the end of a range. A
    /// second argument with `@` is the end of a range if the key begins with `@` too.
    public static MomentArguments afterKey(List<String> arguments) {
        return of(arguments, arguments.size() == 2 && arguments.getFirst().startsWith("@") ? 2 : 1);
    }

    /// Joins the words of a time that was pasted without quotes, such as `@2026-03-01 14:05:09`.
    private static List<String> joinMoments(List<String> words, int names) {
        List<String> joined = new ArrayList<>();
        for (String word : words) {
            boolean continues = joined.size() > names && joined.getLast().startsWith("@")
                    && parse(joined.getLast() + " " + word).isPresent();
            joined.add(continues ? joined.removeLast() + " " + word : word);
        }
        return joined;
    }

    /// Warns if the second name, which ends a range, may have been meant as a revision or time.
    ///
    /// @param words the arguments as typed
    public void warnOfRangeEnd(Invocation kvsh, List<String> words) {
        if (names.size() < 2 || !words.get(1).startsWith("@")) {
            return;
        }
        String end = words.get(1);
        if (!words.getFirst().startsWith("@") || end.matches(MOMENT_PATTERN)) {
            kvsh.err().println("Warning: " + TerminalEscaper.of(end) + " is taken as the end of a"
                    + " range of keys, not as a revision or time. For an earlier value, use"
                    + " log KEY and get KEY --rev REVISION.");
        }
    }

    /// After a name, a mistyped time must not pass as a file or as the end of a range.
    private static boolean isMoment(String word, boolean first) {
        return word.matches(MOMENT_PATTERN) && (!first || parse(word).isPresent());
    }

    private static Optional<RevisionOrTime> parse(String typed) {
        return RevisionOrTime.parse(typed.substring(1), ZoneId.systemDefault());
    }

    /// Writes a name so that it is not taken for a moment.
    static String marked(String name) {
        return name.matches(MOMENT_PATTERN) ? NAME_MARKER + name : name;
    }

    private static String unmarked(String name) {
        return name.matches(Pattern.quote(NAME_MARKER) + MOMENT_PATTERN)
                ? name.substring(NAME_MARKER.length()) : name;
    }

    /// Returns the revision at which to read; 0 for the current one.
    ///
    /// @param flag the value of `--rev`, or 0
    public long revision(Invocation kvsh, long flag) {
        if (moments.size() + (flag == 0 ? 0 : 1) > 1) {
            throw Invocation.badArguments("name only one revision or time");
        }
        return moments.isEmpty() ? flag : revisions(kvsh).getFirst();
    }

    /// Returns the changes after the first moment, up to the second one.
    RevisionPeriod period(Invocation kvsh) {
        if (moments.size() > 2) {
            throw Invocation.badArguments("name at most two revisions or times");
        }
        List<Long> revisions = revisions(kvsh);
        RevisionPeriod period = new RevisionPeriod(revisions.isEmpty() ? 0 : revisions.getFirst(),
                revisions.size() < 2 ? 0 : revisions.getLast());
        if (period.to() != 0 && period.to() < period.from()) {
            throw Invocation.badArguments("name the earlier revision or time first");
        }
        return period;
    }

    /// Returns the revision of each moment, and tells the user which revision a time stands for.
    public List<Long> revisions(Invocation kvsh) {
        return moments.stream().map(typed -> {
            RevisionOrTime moment = parse(typed).orElseThrow(() -> Invocation.badArguments(
                    typed + " is not " + RevisionOrTime.FORMS_HELP + "; a name is written "
                            + marked(typed)));
            long revision =
                    moment.revision(() -> kvsh.connection().atMembers(RevisionTimes::read));
            if (moment instanceof RevisionOrTime.Time) {
                kvsh.err().println(typed + " is revision " + revision + ".");
            }
            return revision;
        }).toList();
    }

    /// Reads the times of revisions, for a command that also works without them.
    static RevisionTimes times(Invocation kvsh) {
        try {
            return kvsh.connection().atMembers(RevisionTimes::read);
        } catch (KvException refusal) {
            return RevisionTimes.unknown(refusal.getMessage());
        }
    }
}
