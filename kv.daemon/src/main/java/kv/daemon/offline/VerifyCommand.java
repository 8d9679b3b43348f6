package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.process.ResourceShortage;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `kvd verify`, which runs an [OfflineVerifier].
@Command(name = "verify", description = "Checks every checksum and row of a stopped member of kvd"
        + " or etcd, or of a snapshot file. The exit code is 1 if it finds damage.")
final class VerifyCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Parameters(paramLabel = "DIR|FILE",
            description = "data directory that no server uses, or snapshot file")
    private Path path;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    VerifyCommand(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        OfflineVerifier verification = new OfflineVerifier(out, err);
        if (Files.isDirectory(path)) {
            verifyMember(verification);
        } else {
            verification.verifySnapshot(path);
        }
        if (verification.foundDamage()) {
            err.println("Error: " + path + " is damaged. Next: " + (Files.isDirectory(path)
                    ? "see docs/recovery.md for the damaged part." : "use another backup.")
                    + (verification.foundInvalidRows()
                            ? " For invalid rows, see docs/reference/recovery.md#invalid-rows."
                            : ""));
        }
        verification.checkFailure().ifPresent(failure -> err.println("Error: " + path
                + " was not checked completely. Next: " + ResourceShortage.in(failure)
                        .map(ResourceShortage::nextStep).orElse("correct what the error names.")));
        return verification.foundDamage() || verification.checkFailure().isPresent() ? 1 : 0;
    }

    private void verifyMember(OfflineVerifier verification) throws IOException {
        try (StoppedDirectory member = StoppedDirectory.open(path, walDirectory)) {
            if (member.isEtcdDirectory()) {
                verification.verifyEtcdMember(member);
            } else {
                verification.verifyKvdMember(member, engine, providers);
            }
        }
    }
}
