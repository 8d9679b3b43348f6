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
        procedure.afterCopying(procedure.irreversible(Instruction.of("""
                Add the user if the user does not exist yet, and then grant roles. The command asks
                for a password, which the console and the JSON gateway need. For an application that
                uses only the certificate, add --no-password. You cannot add a password later.""",
                shell.kvsh("user add " + name)),
                "Afterwards, use: " + shell.init("revoke " + name)));
        return "Wrote " + shell.path(ClusterDescription.userFolder(name)) + ".\n";
    }

    String revoking(String name) {
        procedure.copyingIsIrreversible("Afterwards, only a new key gives access again.");
        shell.cluster().member(name).ifPresent(procedure::copyKeysFirst);
        if (name.equals(ClusterDescription.ROOT)) {
            addNewPassword("root has a new key.");
        }
        if (shell.cluster().revokedUsers().contains(name)) {
            procedure.afterCopying(Instruction.of("Delete the user, who could otherwise still log"
                    + " in to the console with a password.\nTo keep the user, issue a new key"
                    + " instead: "
                    + shell.init("user " + name), shell.kvsh("user delete " + name)));
        }
        return "Revoked the certificates of " + name + ". The certificates keep working until"
                + " every member has\nthe new certificate revocation lists (CRLs).\n";
    }

    private void addNewPassword(String reason) {
        procedure.afterCopying(Instruction.of(reason + " Review the users and roles, and change the"
                + " password:", shell.kvsh("user passwd root")));
    }

    String uncertainty() {
        return !shell.cluster().issued().isIncomplete() ? "" : """
                kvd 0.6.0 did not record its certificates, so a certificate that 0.6.0 issued may
                still work. To be sure that no such certificate works, rotate the CAs: %s
                """.formatted(shell.init("authority"));
    }

    String after(Step step) {
        if (step == Step.DROP) {
            procedure.copyingIsIrreversible("Afterwards, every client needs its new certificate.");
            shell.cluster().members().forEach(procedure::restart);
            addNewPassword("Anyone with a leaked CA key could have acted as root.");
        } else {
            procedure.endWith(next(shell.cluster().issued().nextStep()));
        }
        return switch (step) {
            case TRUST -> "The CA files now contain both the old and the new CAs.\n";
            case ISSUE -> "All members and users have new keys, certified by the new CAs.\n";
            case DROP -> "The CA files no longer contain the old CAs. The rolling restart closes"
                    + " any connections\nthat still use old certificates.\n";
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
