package kv.api.process;

import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Recognises linkage errors, which occur when the server runs in a program with incompatible
/// libraries. Such errors say nothing about the stored data or the peers. Stateless.
public final class LibraryConflict {

    /// The short description of a library conflict in error messages.
    public static final String SUMMARY = "a library does not fit kvd";

    /// The advice to the user, which names the two ways to resolve a conflict.
    public static final String NEXT_STEP = "depend on kv.bundle, which has libraries of its own,"
            + " or set the versions that docs/java.md lists for kvd-embedded.";

    /// Bounds the walk along an exception's causes, which may form a cycle.
    private static final int MAX_CAUSES = 16;

    private LibraryConflict() {
    }

    /// The innermost cause of a failure, if a class or a native library could not be linked. The
    /// outer ones often name only the class that was being initialized.
    public static Optional<Throwable> in(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES).toList();
        return causes.stream().anyMatch(LinkageError.class::isInstance)
                && ResourceShortage.in(failure).isEmpty()
                ? Optional.of(causes.getLast()) : Optional.empty();
    }

    /// The advice to the operator for a cause that [#in(Throwable)] has found.
    public static String nextStep(Throwable cause) {
        if (cause instanceof UnsatisfiedLinkError) {
            return "correct what the error names: a native library is missing, is for another"
                    + " platform, or may not run from the folder java.io.tmpdir. For RocksDB, the"
                    + " variable ROCKSDB_SHAREDLIB_DIR can name another folder.";
        }
        return usesHostLibraries() ? NEXT_STEP
                : "check that each plugin has its libraries, and was built for this release.";
    }

    /// Whether kvd uses the libraries of an embedding program. In the jlink image and in
    /// `kv.bundle`, kvd brings its own.
    private static boolean usesHostLibraries() {
        URL own = LibraryConflict.class.getResource("LibraryConflict.class");
        return own == null || !List.of("jrt", "kvd").contains(own.getProtocol());
    }
}
