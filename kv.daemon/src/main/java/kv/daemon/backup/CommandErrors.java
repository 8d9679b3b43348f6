package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import kv.api.KvException;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.StorageException;
import kv.member.backup.archive.DamagedPiece;
import kv.member.config.RefusedStart;
import kv.store.bolt.BoltDamage;
import kv.store.file.StoreRefusal;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// Prints the errors of command-line programs in one line, as etcd's tools do. Stateless.
public final class CommandErrors {

    private CommandErrors() {
    }

    /// Makes a program print its errors and exit with their codes.
    ///
    /// @param line the program with all commands
    public static void explainOn(PrintStream err, CommandLine line) {
        line.setUsageHelpAutoWidth(true);
        line.setParameterExceptionHandler((failure, arguments) -> refuse(failure, err));
        line.setExecutionExceptionHandler((failure, at, parsed) -> explain(failure, err));
    }

    private static int refuse(ParameterException failure, PrintStream err) {
        err.println("Error: " + failure.getMessage());
        if (failure.getArgSpec() != null
                && failure.getMessage().matches(".* is not (an int|a long)")) {
            err.println("Use a whole number without a unit, such as "
                    + Objects.toString(failure.getArgSpec().defaultValue(), "30") + ".");
        }
        failure.getCommandLine().usage(err);
        return 1;
    }

    private static int explain(Exception failure, PrintStream err) throws Exception {
        int code = failure instanceof SnapshotFailure known ? known.exitCode() : 1;
        err.println("Error: " + switch (failure) {
            case SnapshotFailure known -> known.getMessage();
            case RefusedStart refused -> refused.reason();
            case UncheckedIOException io -> text(io.getCause());
            case IOException io -> text(io);
            case BoltDamage damage -> damage.getMessage();
            case StoreRefusal refused -> refused.getMessage();
            case StorageException engine -> engine.getMessage() + ResourceShortage.in(engine)
                    .map(lack -> ". Next: " + lack.nextStep()).orElse("");
            case KvException refusal -> refusal.getMessage();
            default -> throw failure;
        });
        return code;
    }

    static String text(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing ->
                    "open " + missing.getFile() + ": no such file or directory";
            case AccessDeniedException denied -> "open " + denied.getFile() + ": permission denied";
            case DamagedPiece damaged -> damaged.getMessage();
            default -> failure + ResourceShortage.in(failure).filter(ResourceShortage.SPACE::equals)
                    .map(lack -> ". Next: " + lack.nextStep()).orElse("");
        };
    }
}
