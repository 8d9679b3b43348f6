package kv.store.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;

/// Two paths of one directory.
///
/// @param path the operator's, which messages show
/// @param alias the one that the system gets; it may be the same
record PathAlias(Path path, Path alias) {

    /// Bounds the walk along an exception's causes, which may form a cycle.
    private static final int MAX_CAUSES = 16;

    /// The alias of the directory, or of a path below it.
    Path resolve(Path file) {
        return file.equals(path) ? alias
                : alias.resolve(file.subpath(path.getNameCount(), file.getNameCount()));
    }

    /// Returns the failure, or if it names the alias, a copy with the operator's path. The copy
    /// keeps the types that callers tell apart.
    Throwable hideIn(Throwable failure) {
        return hideIn(failure, MAX_CAUSES);
    }

    private Throwable hideIn(Throwable failure, int depth) {
        if (failure == null || depth == 0) {
            return failure;
        }
        Throwable cause = hideIn(failure.getCause(), depth - 1);
        List<Throwable> suppressed =
                Stream.of(failure.getSuppressed()).map(one -> hideIn(one, depth / 2)).toList();
        if (cause == failure.getCause() && suppressed.equals(List.of(failure.getSuppressed()))
                && Objects.equals(shown(failure.getMessage()), failure.getMessage())) {
            return failure;
        }
        Throwable copy = copy(failure, cause);
        copy.setStackTrace(failure.getStackTrace());
        suppressed.forEach(copy::addSuppressed);
        return copy;
    }

    private Throwable copy(Throwable failure, Throwable cause) {
        String message = shown(failure.getMessage());
        return switch (failure) {
            case DamagedStorage storage -> new DamagedStorage(message, cause);
            case StorageException error -> new StorageException(message, cause);
            case FileSystemException named -> copy(named).initCause(cause);
            case IOException error -> new IOException(message, cause);
            case UncheckedIOException error ->
                    new UncheckedIOException(message, (IOException) cause);
            case Error error -> error;
            default -> new RuntimeException(shown(failure.toString()), cause);
        };
    }

    private FileSystemException copy(FileSystemException failure) {
        String file = shown(failure.getFile());
        String other = shown(failure.getOtherFile());
        String why = failure.getReason();
        return switch (failure) {
            case NoSuchFileException error -> new NoSuchFileException(file, other, why);
            case AccessDeniedException error -> new AccessDeniedException(file, other, why);
            case FileAlreadyExistsException error ->
                    new FileAlreadyExistsException(file, other, why);
            case DirectoryNotEmptyException error -> new DirectoryNotEmptyException(file);
            case NotDirectoryException error -> new NotDirectoryException(file);
            case AtomicMoveNotSupportedException error ->
                    new AtomicMoveNotSupportedException(file, other, why);
            default -> new FileSystemException(file, other, why);
        };
    }

    private String shown(String text) {
        return text == null ? null : text.replaceAll(Pattern.quote(alias.toString()) + "(?![0-9])",
                Matcher.quoteReplacement(path.toString()));
    }
}
