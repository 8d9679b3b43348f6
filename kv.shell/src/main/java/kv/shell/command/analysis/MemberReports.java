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
    /// @param empty whether the others have reported nothing
    /// @throws CommandFailure if an empty result would pass for a fact
    static void tellUnknown(Invocation kvsh, String what, List<Unknown> unknown, boolean empty) {
        unknown.forEach(one -> kvsh.err().println(
                "The " + what + " of " + one.member() + " are unknown: " + one.reason()));
        if (empty && !unknown.isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR, "no " + what + " are known");
        }
    }

    /// A user, an address or a prefix for people.
    static String shown(String name) {
        return name.isEmpty() ? "(none)" : name.replaceAll("\\p{Cc}", "?");
    }
}
