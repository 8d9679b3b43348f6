package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kv.testing.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Leaves out each printed step of each procedure in turn, at one member and at all members.
/// `kvd init check` must fail and name what is missing, and must pass once the step is done.
@Tag("long")
@Timeout(900)
class ForgottenStepTest extends ProcedureFixture {

    /// Matches the commands that change nothing, so that nothing is missing without them.
    private static final String ONLY_CHECKS = ".*(check-config|--dry-run|'! ls).*";
    /// Stands for the new password, which the check says that it cannot see.
    private static final String UNCHECKED = "Not checked";
    /// Stands for a step without which a later command fails before it has changed anything.
    private static final String REFUSED = "refused";

    /// @param history commands of `kvd init`; the last is the procedure under test
    /// @param findings what the check must say for each step that is left out
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user app, save, revoke app, lose m3, restore | m3 does not answer, m3 does not answer, \
                refused, m3 does not answer, m3 does not answer, app is revoked, \
                Not checked
        member r=127.0.0.4 --replica, recover r | former member m3 still runs, \
                r needs a restart, r lacks the folder's, r does not answer, r does not answer, \
                Not checked
        found                     | m3 does not answer, m3 does not answer, Authentication is off
        renew                     | m3 lacks the folder's peer.key peer.pem server.key server.pem
        user app                  | app has a certificate
        user app, revoke app      | m3 lacks the folder's ca.crl, app is revoked
        revoke root               | m3 lacks the folder's ca.crl, Not checked
        revoke m3                 | m3 lacks the folder's peer.key, m3 lacks the folder's ca.crl
        set max-txn-ops=200       | m3 lacks the folder's kvd.yml, m3 needs a restart
        member m3=127.0.0.3,lb    | m3 lacks the folder's peer.key
        member m4=127.0.0.4       | m4 has not joined, m4 has not joined
        member r=127.0.0.4 --replica | r does not answer, m3 needs a restart, r has not joined
        remove m3                 | The cluster lists m3, m2 lacks the folder's ca.crl peer-ca.crl
        member m4=127.0.0.4 --replaces m3 | The cluster lists m3, m4 does not answer, \
                                    m4 has not joined
        member m3=127.0.0.5       | The cluster lists m3 at, m3 does not answer, \
                                    m3 does not answer, m3 does not answer
        authority trust           | m3 lacks the folder's ca.pem peer-ca.pem
        authority trust, authority issue | m3 lacks the folder's peer.key
        authority trust, authority issue, authority drop | m3 lacks the folder's ca.pem, \
                                    m3 needs a restart, Not checked
        """)
    void theCheckNamesEachMissingStep(String history, String findings) throws IOException {
        List<String> expected = List.of(findings.split(", +"));
        for (int step = 0; step < expected.size(); step++) {
            if (leaveOut(history, expected, step, true) > 1) {
                leaveOut(history, expected, step, false);
            }
        }
    }

    /// @param atAll whether the whole step is left out, or only its last command
    /// @return the number of commands in the step
    private int leaveOut(String history, List<String> findings, int index, boolean atAll)
            throws IOException {
        System.out.println(history + ": without step " + (index + 1) + ", at all: " + atAll);
        try (LocalMachines machines = newMachines()) {
            List<List<String>> steps = LocalMachines.steps(prepare(machines, history));
            steps.removeIf(commands -> commands.getFirst().matches(ONLY_CHECKS));
            assertEquals(findings.size(), steps.size(), steps::toString);
            List<String> step = steps.get(index);
            List<String> omitted = atAll ? step : List.of(step.getLast());
            List<String> all = steps.stream().flatMap(List::stream).toList();
            List<String> undone = new ArrayList<>(all);
            undone.removeAll(omitted);
            while (!undone.isEmpty() && machines.run(undone.getFirst())) {
                undone.removeFirst();
            }
            String finding = findings.get(index);
            if (finding.equals(REFUSED)) {
                assertFalse(undone.isEmpty());
            } else {
                awaitCheck(finding.equals(UNCHECKED) ? 0 : 1, finding);
            }
            boolean lateConfig = omitted.getLast().matches(".*rsync.*(kvd.yml|ca.pem|etc/$).*");
            for (String command : all.subList(all.indexOf(omitted.getFirst()), all.size())) {
                if (omitted.contains(command) || undone.contains(command)
                        || lateConfig && command.contains("systemctl restart")) {
                    Polling.await(command, () -> machines.run(command));
                }
            }
            awaitCheck(0, "matches");
            return step.size();
        }
    }

    @Test
    void theCommandsOfTheCheckFoundACluster() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepare(machines, "found");
            machines.follow(init.run(1, CHECK));
            awaitCheck(1, "Authentication is off");
        }
    }

    @Test
    void theCheckNamesANewMemberThatLacksARateLimit() throws IOException {
        try (LocalMachines machines = newMachines()) {
            machines.follow(prepare(machines, "found"));
            awaitCheck(0, "matches");
            AdminCalls.run(init.root(), List.of("limit", "set", "user", "app", "--requests", "5"));
            machines.follow(init.run(0, "member m4=127.0.0.4"));
            awaitCheck(1, "1. The rate limit of user app is missing at m4.");
            machines.follow(init.run(1, CHECK));
            awaitCheck(0, "matches");
        }
    }

    @Test
    void theCommandsOfTheCheckMendWhatIsMissing() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepare(machines, "user app, revoke app");
            for (String line : List.of("renew", "set max-txn-ops=200", "user other")) {
                init.run(0, line);
            }
            machines.follow(init.run(1, CHECK));
            awaitCheck(0, "matches");
        }
    }

    @ParameterizedTest
    @CsvSource({"revoke app", "revoke root", "authority trust"})
    void anOlderFolderIsNotOfferedForCopying(String change) throws IOException {
        try (LocalMachines machines = newMachines()) {
            machines.follow(prepare(machines, "user app"));
            assertTrue(machines.run("cp -R cluster older"));
            machines.follow(init.run(0, change));
            awaitCheck(0, "matches");
            String printed = new InitRunner(folder.resolve("older"), init.now()).run(1, CHECK);
            assertTrue(printed.contains("older copy") && !printed.contains("rsync"), printed);
        }
    }

    @Test
    void formerMembersJoinASurvivorAndAReplicaOutlastsARestore() throws IOException {
        try (LocalMachines machines = newMachines()) {
            machines.follow(prepare(machines, "recover m2, member m1=127.0.0.1,"
                    + " member m3=127.0.0.3 --replica, member m3=127.0.0.3 --replaces m3,"
                    + " save, restore"));
            awaitCheck(0, "matches");
        }
    }
}
