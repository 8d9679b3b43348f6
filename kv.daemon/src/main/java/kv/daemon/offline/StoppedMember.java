package kv.daemon.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.member.offline.StoppedMemberState;
import kv.member.storage.ReadOnlyEngine;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// The data directory of a stopped kvd member, locked for a command that writes, with the state
/// that the member has reached. Used by one thread.
final class StoppedMember implements AutoCloseable {

    private final StoppedDirectory files;
    private final ReadOnlyEngine engine;
    private final StoppedMemberState state;

    private StoppedMember(StoppedDirectory files, ReadOnlyEngine engine, StoppedMemberState state) {
        this.files = files;
        this.engine = engine;
        this.state = state;
    }

    /// Opens a directory.
    ///
    /// @param walDirectory directory of the log, if it is outside of the data directory
    /// @throws StoreRefusal if the directory is in use or does not belong to kvd, or if entries of
    ///     its log are missing
    static StoppedMember open(Path path, Optional<Path> walDirectory, EngineOptions options,
            Providers providers) throws IOException {
        return read(lock(path, walDirectory, options, providers), options, providers);
    }

    /// Reads an open directory, which may be locked only for reading. The result closes it, and so
    /// does a failure.
    static StoppedMember read(StoppedDirectory files, EngineOptions options, Providers providers)
            throws IOException {
        ReadOnlyEngine engine = null;
        try {
            engine = files.engine(options, providers);
            StoppedMemberState state = StoppedMemberState.read(engine.engine(), files.log(), false);
            if (state.describeLostEntries().isPresent()) {
                throw new StoreRefusal(files.log().path(), "is incomplete: "
                        + String.join("; ", state.log().damage()), "check --wal-dir, or get the"
                        + " readable data with kvd snapshot save FILE --data-dir "
                        + files.directory().root() + ".");
            }
            return new StoppedMember(files, engine, state);
        } catch (RuntimeException | Error | IOException failed) {
            try (files; ReadOnlyEngine _ = engine) {
                throw failed;
            }
        }
    }

    /// Locks a directory for writing, after checking without a change that it belongs to kvd.
    static StoppedDirectory lock(Path path, Optional<Path> walDirectory, EngineOptions options,
            Providers providers) throws IOException {
        WalDirectory log;
        try (StoppedDirectory read = StoppedDirectory.open(path, walDirectory)) {
            read.provider(options, providers);
            log = read.log();
        }
        return new StoppedDirectory(DataDirectory.open(DiskFiles.INSTANCE, path), log);
    }

    /// Checks that the files which this process creates belong to the owner of the member's files.
    /// Otherwise the member could not use them.
    ///
    /// @throws StoreRefusal if they do not
    static void requireOwner(Path path) throws IOException {
        Path member = path.resolve("member");
        UserPrincipal owner = Files.getOwner(member);
        // Java cannot name a user who is not in the password file, so a new file is asked.
        Path probe = Files.createTempFile(member, "owner", ".tmp");
        try {
            if (!Files.getOwner(probe).equals(owner)) {
                throw new StoreRefusal(member, "belongs to user " + owner.getName()
                        + ", who could not use the new files", "run this command as that user.");
            }
        } finally {
            Files.delete(probe);
        }
    }

    /// The data directory.
    DataDirectory directory() {
        return files.directory();
    }

    /// The storage engine with the committed entries that it lacks. It cannot be changed.
    StorageEngine engine() {
        return state.rows();
    }

    /// The directory of the log.
    WalDirectory log() {
        return files.log();
    }

    @Override
    public void close() throws IOException {
        try (files) {
            engine.close();
        }
    }
}
