package kv.daemon.init;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import kv.daemon.init.IssuedCertificates.Step;

/// The steps for users, revocations and new authorities. Each method adds steps to the procedure,
/// and returns the text that precedes the steps.
record CertificateSteps(ShellCommands shell, Procedure procedure) {

    String newUser(String name) {
        procedure.afterCopying(Instruction.of("""
                Add the user, unless the cluster has it already, and then give it roles. This asks
                for a password, which the console and the JSON gateway need. For a program that
                uses only the certificate, add --no-password: that user never gets a password.""",
                shell.kvsh("user add " + name)));
        return "Wrote " + shell.path(ClusterDescription.userFolder(name)) + ".\n";
    }

    String revoking(String name) {
        shell.cluster().member(name).ifPresent(procedure::copyKeysFirst);
        if (name.equals(ClusterDescription.ROOT)) {
            addNewPassword("root has a new key.");
        }
        if (shell.cluster().revokedUsers().contains(name)) {
            procedure.afterCopying(Instruction.of("Delete the user, because the console needs only"
                    + " a password.\nIf the user stays, write a new key instead: "
                    + shell.init("user " + name), shell.kvsh("user delete " + name)));
        }
        return "Revoked the certificates of " + name + ". They work until every member has the new"
                + " lists (.crl).\n";
    }

    private void addNewPassword(String reason) {
        procedure.afterCopying(Instruction.of(reason + " Review the users and roles, and change the"
                + " password:", shell.kvsh("user passwd root")));
    }

    String uncertainty() {
        return !shell.cluster().issued().isIncomplete() ? "" : """
                kvd 0.6.0 kept no record, so a certificate that was renewed or moved away may still
                work. For a key of that time, only a new authority is certain: %s
                """.formatted(shell.init("authority"));
    }

    String after(Step step) {
        if (step == Step.DROP) {
            shell.cluster().members().forEach(procedure::restart);
            addNewPassword("A leaked authority could act as root.");
        } else {
            procedure.endWith(next(shell.cluster().issued().nextStep()));
        }
        return switch (step) {
            case TRUST -> "The files now trust the new authorities beside the old ones.\n";
            case ISSUE -> "All members and users have new keys from the new authorities.\n";
            case DROP -> "The files no longer trust the old authorities. A restart ends the open"
                    + " connections of old keys.\n";
        };
    }

    String next(Step step) {
        return "Next: " + shell.init("authority " + step.name().toLowerCase(Locale.ROOT)) + "\n";
    }

    static String expiry(Path file, X509Certificate certificate, boolean revoked) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration left = Duration.between(Instant.now(), end);
        String state = left.isNegative() ? "expired" : "in " + left.toDays() + " days";
        return "%s  %-13s %s\n".formatted(end, revoked ? "revoked" : state, file);
    }
}
