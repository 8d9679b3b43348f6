package kv.store.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A path with `..` after a symbolic link, whose two readings name different directories.
/// [DataDirectory] drops `..` together with the name before it, as etcd does. The log leaves the
/// path to the operating system, which follows the link first. A member at such a path has files in
/// both directories, so the readings cannot be unified without losing files of existing members.
///
/// @param lexical the directory if `..` cancels the name before it
/// @param physical the directory that the operating system opens
public record AmbiguousPath(Path lexical, Path physical) {

    /// Returns both readings of a path if they differ. The path need not exist.
    public static Optional<AmbiguousPath> of(Path path) {
        Path lexical = followLinks(path.toAbsolutePath().normalize());
        Path physical = followLinks(path.toAbsolutePath());
        return lexical.equals(physical) ? Optional.empty()
                : Optional.of(new AmbiguousPath(lexical, physical));
    }

    /// Checks a path at which a member is about to be created.
    ///
    /// @throws StoreRefusal if the readings differ
    public static void refuse(Path path) {
        Optional<AmbiguousPath> ambiguous = of(path);
        if (ambiguous.isPresent()) {
            throw new StoreRefusal(path, ambiguous.get().finding(),
                    "give the one of these two paths that you mean.");
        }
    }

    /// Names both readings, in words that follow the given path in a message.
    public String finding() {
        return "has .. after a symbolic link, and can mean " + lexical + " or " + physical;
    }

    /// Resolves the symbolic links of an absolute path, which need not exist.
    public static Path followLinks(Path absolute) {
        Path reached = absolute.getRoot();
        for (Path name : absolute) {
            try {
                reached = reached.resolve(name).toRealPath();
            } catch (IOException missingOrUnreadable) {
                reached = reached.resolve(name).normalize();
            }
        }
        return reached;
    }
}
