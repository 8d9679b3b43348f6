package kv.integration.site;

import java.io.IOException;
import kv.harness.Await;

/// Pastes the steps that `kvd init` has printed. All machines share one folder, so shell functions
/// stand in for SSH and rsync, and [SiteMembers] for systemd.
record PrintedSteps(SiteMembers members) {

    private static final String STAND_INS = """
            ssh() { [ "$1" != -n ] || shift; (eval "$2"); }
            systemctl() { :; }
            install() { mkdir -p "$6"; }
            runuser() { shift 3; "$@"; }
            rsync() {
                shift 2
                for target; do :; done
                while [ $# -gt 1 ]; do cp -a "$1" "${target#root@*:}" || exit; shift; done
            }
            """;

    /// @return the output of all commands
    String follow(String printed) throws IOException {
        var output = new StringBuilder();
        for (String line : printed.lines().filter(text -> text.startsWith("     ")).toList()) {
            output.append(run(line.strip().replaceFirst(" &&$", "")));
        }
        return output.toString();
    }

    private String run(String command) throws IOException {
        var script = members.shell(STAND_INS + command.replace("/etc/default/kvd", "defaults")
                .replace("init check", "init check --wait-seconds 120"));
        if (command.contains("member remove")) {
            Await.until(command, () -> script.run().exitCode() == 0);
            members.stop(memberIn(command));
            return "";
        }
        if (command.contains("systemctl")) {
            members.stop(memberIn(command));
        }
        if (command.contains("user passwd")) {
            return script.withInput("secret\nsecret\n").succeed();
        }
        String output = script.succeed();
        if (command.contains("systemctl restart")) {
            members.start(memberIn(command));
        }
        return output;
    }

    private static String memberIn(String command) {
        return command.replaceFirst(".*root@10\\.0\\.0\\.(\\d).*", "m$1")
                .replaceFirst(".*root@10\\.1\\.0\\.(\\d).*", "s$1");
    }
}
