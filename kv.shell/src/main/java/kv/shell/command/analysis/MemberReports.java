package kv.shell.command.analysis;

import java.util.List;
import kv.client.local.MissingAnswer;
import kv.shell.command.access.Invocation;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// Common output of the commands that print the reports of all members. Stateless.
final class MemberReports {
    private MemberReports() {
    }

    /// Prints the members whose reports are missing to standard error.
    ///
    /// @param what the subject of the reports, such as `requests`
    /// @throws CommandFailure if no member has answered, because an empty result would then mislead
    static void reportMissing(Invocation kvsh, String what, List<MissingAnswer> unknown,
            int answered) {
        unknown.forEach(one -> kvsh.err().println(
                "The " + what + " of " + one.member() + " are unknown: " + one.reason()));
        if (answered == 0) {
            throw new CommandFailure(ExitCode.ERROR, "no member can tell its " + what);
        }
    }

    /// Makes a user, an address or a prefix printable: replaces control characters, and an empty
    /// name by `(none)`.
    static String printable(String name) {
        return name.isEmpty() ? "(none)" : name.replaceAll("\\p{Cc}", "?");
    }
}
