package kv.shell.command.analysis;

import java.util.List;
import kv.client.local.Unknown;
import kv.shell.command.access.Invocation;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// What the commands share that print the reports of all members. Stateless.
final class MemberReports {
    private MemberReports() {
    }

    /// Names the members whose reports are missing.
    ///
    /// @param what such as `requests`
    /// @throws CommandFailure if no member has answered, so that an empty result is no fact
    static void tellUnknown(Invocation kvsh, String what, List<Unknown> unknown, int answered) {
        unknown.forEach(one -> kvsh.err().println(
                "The " + what + " of " + one.member() + " are unknown: " + one.reason()));
        if (answered == 0) {
            throw new CommandFailure(ExitCode.ERROR, "no member can tell its " + what);
        }
    }

    /// A user, an address or a prefix for people.
    static String shown(String name) {
        return name.isEmpty() ? "(none)" : name.replaceAll("\\p{Cc}", "?");
    }
}
