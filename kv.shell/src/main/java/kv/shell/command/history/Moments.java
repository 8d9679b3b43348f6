package kv.shell.command.history;

import java.time.ZoneId;
import java.util.List;
import kv.api.KvException;
import kv.client.history.Moment;
import kv.client.history.Period;
import kv.client.history.RevisionTimes;
import kv.shell.command.access.Invocation;

/// The arguments of a command, divided into names and the revisions or times after them, such as
/// `@12` and `@5m`.
///
/// @param names the keys, folders or files
/// @param moments as typed
public record Moments(List<String> names, List<String> moments) {

    private static final String MOMENT = "@-?[0-9][0-9a-zA-Z:.+-]*";

    /// Divides arguments.
    ///
    /// @param names the number of arguments that are names in any case
    public static Moments of(List<String> arguments, int names) {
        int first = arguments.size();
        while (first > names && arguments.get(first - 1).matches(MOMENT)) {
            first--;
        }
        return new Moments(
                arguments.subList(0, first), arguments.subList(first, arguments.size()));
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
    Period period(Invocation kvsh) {
        if (moments.size() > 2) {
            throw Invocation.badArguments("name at most two revisions or times");
        }
        List<Long> revisions = revisions(kvsh);
        Period period = new Period(revisions.isEmpty() ? 0 : revisions.getFirst(),
                revisions.size() < 2 ? 0 : revisions.getLast());
        if (period.to() != 0 && period.to() < period.from()) {
            throw Invocation.badArguments("name the earlier revision or time first");
        }
        return period;
    }

    /// Returns the revision of each moment, and tells the user which one a time stands for.
    public List<Long> revisions(Invocation kvsh) {
        return moments.stream().map(typed -> {
            Moment moment = Moment.parse(typed.substring(1), ZoneId.systemDefault())
                    .orElseThrow(() -> Invocation.badArguments(typed + " is not " + Moment.FORMS));
            long revision =
                    moment.revision(() -> kvsh.connection().atMembers(RevisionTimes::read));
            if (moment instanceof Moment.Time) {
                kvsh.err().println(typed + " is revision " + revision + ".");
            }
            return revision;
        }).toList();
    }

    /// Reads the times for a command that also works without them.
    static RevisionTimes times(Invocation kvsh) {
        try {
            return kvsh.connection().atMembers(RevisionTimes::read);
        } catch (KvException refusal) {
            return RevisionTimes.unknown(refusal.getMessage());
        }
    }
}
