package kv.simulation.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.BackupProgram;
import kv.daemon.backup.Providers;
import kv.member.config.PluginConfig;
import kv.server.plugin.backup.BackupKey;
import kv.server.plugin.backup.EncryptedBackupTarget;
import kv.simulation.engine.CrashingHeap;
import kv.store.mvcc.ReadView;

/// Runs the command `kvd backup restore`, and compares each result with the model of the cluster
/// that has written the restored history. No simulated time passes. Confined to the simulation's
/// thread.
public final class RestoreOperator {

    private static final Pattern RESULT = Pattern.compile(
            "restored index (\\d+), revision (\\d+)\\R.* --history (\\S+) ");

    private final BackupSite site;
    private final Path file;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final BackupProgram program = new BackupProgram(new Plugins(),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    private MapTarget source;

    /// The state that a restore has produced.
    ///
    /// @param generation the cluster that had this state
    /// @param file the content of the restored snapshot file
    public record RestoredState(
            ClusterGeneration generation, String history, long index, long revision, byte[] file) {

        @Override
        public String toString() {
            return "revision " + revision + " at index " + index + " of history " + history;
        }
    }

    /// The result of one run of `kvd backup restore`.
    ///
    /// @param state the restored state; empty if the command has failed
    /// @param errorOutput the command's warnings and errors
    public record RestoreResult(Optional<RestoredState> state, String errorOutput) {

        @Override
        public String toString() {
            return state.map(RestoredState::toString).orElse("nothing")
                    + " (" + errorOutput.strip() + ")";
        }
    }

    /// @param directory a real directory, for the files that the command writes
    public RestoreOperator(BackupSite site, Path directory) {
        this.site = site;
        this.file = directory.resolve("restored.db");
    }

    /// Restores from these objects into a snapshot file.
    public RestoreResult restore(
            NavigableMap<String, byte[]> objects, Optional<Path> keyFile, String... flags) {
        // Copy the objects, because read-ahead threads may outlast the command.
        source = new MapTarget(new TreeMap<>(objects));
        out.reset();
        err.reset();
        List<String> arguments = new ArrayList<>(List.of("restore", "simulated:/",
                "--snapshot-file", file.toString(), "--bump-revision", "0"));
        keyFile.ifPresent(keys -> arguments.add("--backup-key-file=" + keys));
        arguments.addAll(List.of(flags));
        boolean succeeded = program.run(arguments) == 0;
        String remarks = err.toString(StandardCharsets.UTF_8);
        site.world().invariants().require(succeeded || remarks.contains("Error: "), "restore",
                () -> arguments + " fails without a reason: " + remarks);
        Optional<RestoredState> state = succeeded
                ? Optional.of(readRestoredState()) : Optional.empty();
        if (!arguments.contains("--history")) {
            state.ifPresent(this::requireNoEarlierBackup);
        }
        return new RestoreResult(state, remarks);
    }

    /// The output of `kvd backup list` for objects that are not encrypted.
    String list(NavigableMap<String, byte[]> objects) {
        source = new MapTarget(objects);
        out.reset();
        program.run(List.of("list", "simulated:/"));
        return out.toString(StandardCharsets.UTF_8);
    }

    /// Requires that a default restore has not chosen a cluster that was founded empty while an
    /// earlier cluster's snapshot exists. Only an explicit `--history` may choose that cluster.
    private void requireNoEarlierBackup(RestoredState state) {
        Optional<StoredPiece> rival = source.objects().keySet().stream().map(StoredPiece::of)
                .filter(piece -> piece.isSnapshot() && state.generation().restoredFrom().isEmpty()
                        && site.owner(piece.history()).number() < state.generation().number())
                .findFirst();
        site.world().invariants().require(rival.isEmpty(), "default restore", () -> "it gives "
                + state + ", of a cluster that was founded empty after " + rival.get().name());
    }

    private RestoredState readRestoredState() {
        Matcher printed = RESULT.matcher(out.toString(StandardCharsets.UTF_8));
        site.world().invariants().require(printed.find(), "restore",
                () -> "it prints " + out.toString(StandardCharsets.UTF_8));
        try {
            var state = new RestoredState(site.owner(printed.group(3)), printed.group(3),
                    Long.parseLong(printed.group(1)), Long.parseLong(printed.group(2)),
                    Files.readAllBytes(file));
            Files.delete(file);
            ReadView view = BackupRestorer.view(state.file(), state.index());
            site.world().invariants().require(view.revision() == state.revision()
                    && view.revision() == state.generation().log().revisionAfter(state.index()),
                    "restore", () -> state + " has revision " + view.revision());
            state.generation().log().inspect("the restore of " + state, view);
            return state;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The ids of the histories of a cluster that have a snapshot among these objects, ordered by
    /// highest snapshot index first.
    public List<String> histories(NavigableMap<String, byte[]> objects,
            ClusterGeneration generation) {
        return objects.keySet().stream().map(StoredPiece::of)
                .filter(piece -> piece.isSnapshot() && site.owner(piece.history()) == generation)
                .sorted((one, other) -> Long.compare(other.lastIndex(), one.lastIndex()))
                .map(StoredPiece::history).distinct().toList();
    }

    private final class Plugins implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return new CrashingHeap(0);
        }

        @Override
        public BackupTarget backupTarget(URI url, Optional<Path> keyFile, PluginConfig plugins) {
            return new EncryptedBackupTarget(source,
                    keyFile.map(BackupKey::readAll).orElse(List.of()));
        }

        @Override
        public ClientProvider client() {
            throw new UnsupportedOperationException("a restore needs no member");
        }
    }
}
