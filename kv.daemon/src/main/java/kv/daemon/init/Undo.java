package kv.daemon.init;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.client.ClientProvider;
import kv.daemon.init.ClusterProbe.Answer;
import kv.daemon.init.IssuedCertificates.Entry;
import kv.member.loop.Clock;

/// Plans `kvd init undo`. The undo changes only the folder, and `kvd init check` then finds the
/// members that already have other files.
///
/// @param shell has the present description
record Undo(ShellCommands shell, LastChange change, AuthorityFolder authorities) {

    /// Members look for changed files twice a second.
    static final Duration RELOAD_TIME = Duration.ofSeconds(2);

    /// The description after the undo, and the text for the operator.
    record Result(ClusterDescription cluster, String text) {
    }

    /// @param expectedName keeps the way back of an earlier command from undoing a later command
    static Undo of(ShellCommands shell, AuthorityFolder authorities, Optional<String> expectedName)
            throws IOException {
        LastChange change = LastChange.read(shell.root(), shell.cluster()).orElseThrow(() ->
                new InitRefusal("there is no change to undo. Only the last change can be undone,"
                        + " and only once. If you have undone it, go on with the way back"));
        if (!expectedName.orElse(change.name()).equals(change.name())) {
            throw new InitRefusal("only the last change can be undone, which is "
                    + change.describe() + ". For the missing steps, run: " + shell.init("check"));
        }
        return new Undo(shell, change, authorities);
    }

    /// @throws InitRefusal if the cluster uses the change, or may use it
    Result plan(ClientProvider clients, boolean ignoreUnreachable) throws IOException {
        ClusterDescription present = shell.cluster();
        var check = new UndoCheck(change.before(), present, authorities);
        List<Answer> answers = check.needsAnswers() ? ask(clients, check) : List.of();
        check.findUse(answers).ifPresent(use -> {
            throw new InitRefusal(change.describe() + " cannot be undone: " + use + ". Finish its"
                    + " steps, and then make a new change. For the missing steps, run: "
                    + shell.init("check"));
        });
        String unconfirmed = String.join(", ", check.unconfirmed(answers));
        if (!unconfirmed.isEmpty() && !ignoreUnreachable) {
            throw new InitRefusal("these members do not answer, and may already use "
                    + change.describe() + ": " + unconfirmed + ". If you know that they have never"
                    + " run with the changed files, add " + UndoCheck.IGNORE_FLAG);
        }
        ClusterDescription restored = change.before().copy().with(present.written());
        Set<String> newKeyOwners = restored.issued().keepUndone(present.issued());
        return new Result(restored, "Undid " + change.describe() + ".\n"
                + (unconfirmed.isEmpty() ? "" : "Warning: no answer from " + unconfirmed + ".\n")
                + readmissions(check) + remainingKeys(newKeyOwners)
                + "Next: go on with the way back that the command has printed. Its last step names"
                + " the members\nthat need their former files: " + shell.init("check") + "\n");
    }

    /// Asks twice if a member may just have got a revocation, and is about to load it.
    private List<Answer> ask(ClientProvider clients, UndoCheck check) {
        var probe = new ClusterProbe(clients, shell.root(), shell.cluster().clientPort());
        List<Answer> answers = probe.askAll(shell.cluster().members());
        if (check.readmitsKeys() && answers.stream().anyMatch(Answer::hasAnswered)) {
            Clock.SYSTEM.delay(RELOAD_TIME.toMillis());
            return probe.askAll(shell.cluster().members());
        }
        return answers;
    }

    private static String readmissions(UndoCheck check) {
        if (check.readmitsAuthorities()) {
            return "The old CAs are trusted again.\n";
        }
        List<String> owners = check.readmitted().stream().map(Entry::owner).distinct().toList();
        return owners.isEmpty() ? ""
                : "The certificates of " + String.join(", ", owners) + " are no longer revoked.\n";
    }

    private String remainingKeys(Set<String> owners) {
        return owners.isEmpty() ? "" : "The keys that the command made for "
                + String.join(", ", owners) + " stay valid. If you have handed such a key out,\n"
                + "delete that copy, or run: " + shell.init("revoke NAME") + "\n";
    }

    /// Removes the files and the authorities that only the present description has.
    void removeLeftovers(ClusterDescription restored) throws IOException, GeneralSecurityException {
        ClusterDescription present = shell.cluster();
        Set<String> kept = new ClusterTemplates(restored, authorities).files().keySet();
        for (String path : new ClusterTemplates(present, authorities).files().keySet()) {
            if (!kept.contains(path)) {
                restored.written().delete(shell.root(), path);
            }
        }
        int newest = present.issued().trustedGenerations().getLast();
        if (!restored.issued().trustedGenerations().contains(newest)) {
            authorities.retire(newest);
        }
    }
}
