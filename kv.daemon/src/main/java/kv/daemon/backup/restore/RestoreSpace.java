package kv.daemon.backup.restore;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.pb.snappb.snapshot;
import kv.api.process.ResourceShortage;
import kv.api.text.SizeText;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.EngineSize;
import kv.member.backup.archive.PieceHeader;

/// The disk space that a restore needs, and the space that was free before it began. The need is
/// a low estimate, so that no restore is refused on a disk on which the member could run.
///
/// @param directory an existing directory on the disk that the restore writes to
public record RestoreSpace(Path directory, long neededBytes, long freeBytes) {

    /// The disk space that a running member needs on top of twice its data; see
    /// docs/reference/storage.md.
    private static final long MEMBER_RESERVE_BYTES = 256_000_000;

    /// The inputs for estimating the disk space of a restore.
    ///
    /// @param snapshot the snapshot from which the restore starts
    /// @param lastPiece the piece with the last restored entry, which may be the snapshot
    /// @param engine the name of the storage engine to restore into
    /// @param writesFile whether the restore writes a snapshot file beside the engine's files
    public record Plan(BackupPiece snapshot, BackupPiece lastPiece, String engine,
            boolean writesFile) {
    }

    /// Estimates the needed space from the sizes in the backup, and measures the free space.
    /// Blocks.
    ///
    /// @param destination the directory or the file that the restore creates
    public static RestoreSpace of(BackupArchive archive, Plan plan, Path destination)
            throws IOException {
        Path existing = nearestDirectory(destination);
        // Unlike a FileStore, a File needs no /proc/mounts, which a hardened service may lack.
        File disk = existing.toFile();
        boolean measured = disk.getTotalSpace() > 0; // some network file systems report no sizes
        return new RestoreSpace(
                existing, measured ? neededBytes(archive, plan) : 0, disk.getUsableSpace());
    }

    /// The path itself, or its nearest parent that exists.
    public static Path nearestDirectory(Path destination) {
        Path existing = destination.toAbsolutePath();
        while (!Files.isDirectory(existing)) {
            existing = existing.getParent();
        }
        return existing;
    }

    private static long neededBytes(BackupArchive archive, Plan plan) throws IOException {
        Optional<PieceHeader> snapshot = header(archive, plan.snapshot());
        Optional<Long> recorded = inUseBytes(snapshot, plan.engine());
        // Without a recorded size, assume that the engine compresses as well as the backup.
        long firstBytes = recorded.isPresent()
                ? recorded.get() : archive.storedBytes(plan.snapshot());
        long lastBytes =
                inUseBytes(header(archive, plan.lastPiece()), plan.engine()).orElse(firstBytes);
        // A snapshot file is uncompressed. Scale its size down if the data has shrunk since the
        // backup's snapshot.
        double fileBytes = plan.writesFile() ? snapshot.map(PieceHeader::sizeBytes).orElse(0L)
                * Math.min(1, (lastBytes + 1.0) / (firstBytes + 1)) : 0;
        return Math.max(firstBytes, lastBytes + (long) fileBytes);
    }

    private static Optional<Long> inUseBytes(Optional<PieceHeader> header, String engine) {
        return header.map(read -> read.origin().engineSize())
                .filter(size -> size.engine().equals(engine)).map(EngineSize::inUseBytes);
    }

    private static Optional<PieceHeader> header(BackupArchive archive, BackupPiece piece)
            throws IOException {
        try {
            return Optional.of(archive.header(piece));
        } catch (DamagedPiece _) {
            return Optional.empty(); // the restore reports the damage, or skips the piece
        }
    }

    /// The message for the operator, if the restore cannot fit.
    public Optional<String> refusal() {
        return freeBytes >= neededBytes ? Optional.empty()
                : Optional.of("the restore needs at least " + SizeText.of(neededBytes) + " in "
                        + directory + ", but only " + SizeText.of(freeBytes) + " are free."
                        + nextStep(neededBytes));
    }

    /// The message for the operator, if a restore has failed because the estimate was too low.
    public Optional<String> explain(Exception failure) {
        return ResourceShortage.in(failure).filter(ResourceShortage.SPACE::equals)
                .map(_ -> "a disk is full, or df -i shows no free inodes (" + failure.getMessage()
                        + "). Before the restore, "
                        + SizeText.of(freeBytes) + " were free in " + directory + "."
                        + nextStep(freeBytes));
    }

    private static String nextStep(long bytes) {
        return " Nothing is restored. Next: free space, or restore to another disk; to run a member"
                + " too, provide " + SizeText.of(2 * bytes + MEMBER_RESERVE_BYTES) + " or more.";
    }
}
