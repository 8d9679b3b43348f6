package kv.api.spi.storage;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.plugin.PluginProvider;

/// Opens engines of one kind. Found through ServiceLoader.
public interface StorageProvider extends PluginProvider {

    /// The value of `--storage-engine` that selects this engine. It is also the name of its
    /// directory below `member/` and is stored in the data directory. Lower-case letters and
    /// digits.
    @Override
    String name();

    /// The properties that the engine declares.
    Set<Capability> capabilities();

    /// Opens the engine in `directory`, or creates an empty one if the directory is empty.
    ///
    /// A durable engine locks the directory until it is closed. A second `open`, also in the same
    /// process, fails with a message that contains `in use`. It also fails if the engine's files
    /// have another program's content, and for a setting that the engine does not have, which the
    /// message names. The engine may create folders in the directory.
    ///
    /// @param directory an existing directory that only this engine uses
    /// @throws StorageException if the data cannot be opened or is damaged. The message names the
    ///         file and the reason. Nothing was changed
    StorageEngine open(Path directory, StorageOptions options);

    /// Opens the engine in `directory` without creating, changing or deleting any file, not even a
    /// lock file. The engine shows what [#open] would show, also after a crash, and an empty
    /// directory gives an [EmptyEngine]. Its `commit` and `defragment` throw
    /// [IllegalStateException].
    ///
    /// @param directory an existing directory, which may be read-only. The caller ensures that
    ///        nobody writes to it
    /// @return empty if this kind of engine cannot be opened without writing, as the default
    ///         says. kvd's tools then open a temporary copy
    /// @throws StorageException if the data cannot be opened or is damaged. The message names the
    ///         file and the reason
    default Optional<StorageEngine> openReadOnly(Path directory, StorageOptions options) {
        return Optional.empty();
    }

    /// Whether the engine may get its directory as an alias such as `/proc/self/fd/7`, which
    /// follows the directory if an operator moves it. The engine then damages no other directory
    /// that takes its place. Such an engine must not resolve, store or log the path, use its name
    /// or parent, or pass it to another process. kvd corrects the path in exceptions.
    default boolean acceptsDirectoryAlias() {
        return false;
    }
}
