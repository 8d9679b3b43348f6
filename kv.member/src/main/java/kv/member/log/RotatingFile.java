package kv.member.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kv.member.config.LogRotation;

/// A log file with rotation by size: when `kvd.log` is full, it is renamed to
/// `kvd-2026-01-31T23-59-59.999.log`, and a new `kvd.log` is created. A write is never split
/// between two files. As in etcd, only the owner may read the first file, and later ones get the
/// mode and group of the one before. Writes need external synchronization.
///
/// Full files are compressed and deleted on a separate thread, so logging does not wait for it.
public final class RotatingFile extends OutputStream {

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS");
    private static final String STAMP_PATTERN =
            "-[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}\\.[0-9]{3}";
    private static final String COMPRESSED = ".gz";
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final LogRotation rotation;
    private final InstantSource clock;
    private final boolean keepsMode;
    private final Executor tidying;
    private OutputStream out;
    private long sizeBytes;

    RotatingFile(Path file, LogRotation rotation, InstantSource clock) throws IOException {
        this(file, rotation, clock, true,
                task -> Thread.ofPlatform().daemon().name("kvd-log-files").start(task));
    }

    /// Opens the file to append to it, or creates it.
    ///
    /// @param keepsMode false if only the owner may read a new file, whatever the one before allows
    /// @param tidying compresses and deletes full files
    public RotatingFile(Path file, LogRotation rotation, InstantSource clock, boolean keepsMode,
            Executor tidying) throws IOException {
        this.tidying = tidying;
        this.keepsMode = keepsMode;
        this.file = file.toAbsolutePath();
        this.rotation = rotation;
        this.clock = clock;
        open(Optional.empty());
    }

    private static String stem(Path file) {
        String name = file.getFileName().toString();
        return name.contains(".") ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    private static String ending(Path file) {
        return file.getFileName().toString().substring(stem(file).length());
    }

    /// Creates a file with the mode and owners of another, or else only for this user.
    private static void create(Path path, Optional<Path> like) throws IOException {
        Files.createFile(path, OWNER_ONLY);
        if (like.isEmpty()) {
            return;
        }
        PosixFileAttributes before = Files.readAttributes(like.get(), PosixFileAttributes.class);
        var view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        try {
            view.setGroup(before.group());
            view.setPermissions(before.permissions());
            view.setOwner(before.owner());
        } catch (FileSystemException notPermitted) {
            return; // the file stays closed to a group that was not meant
        }
    }

    private void open(Optional<Path> predecessor) throws IOException {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            create(file, predecessor);
        }
        out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        sizeBytes = Files.size(file);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (sizeBytes > 0 && sizeBytes + length > rotation.maxBytes()) {
            rotate();
        }
        out.write(bytes, from, length);
        sizeBytes += length;
    }

    /// If the file cannot be renamed, logging continues in it, and the next attempt follows after
    /// another `maxBytes`.
    private void rotate() throws IOException {
        if (isStream(file)) {
            sizeBytes = 0;
            return;
        }
        ZoneId zone = rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        Path full = file.resolveSibling(
                stem(file) + "-" + STAMP.format(clock.instant().atZone(zone)) + ending(file));
        out.close();
        boolean renamed = rename(full);
        Files.createDirectories(file.getParent());
        open(Optional.of(full).filter(path -> renamed && keepsMode));
        if (!renamed) {
            sizeBytes = 0;
        }
        tidying.execute(this::tidy);
    }

    /// Whether a path is a device, a pipe, or a descriptor such as `/dev/stdout`, which may lead to
    /// a regular file. None of them is ever renamed.
    public static boolean isStream(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Files.exists(file);
        }
        for (Path link = file.toAbsolutePath(); Files.isSymbolicLink(link);
                link = link.resolveSibling(Files.readSymbolicLink(link))) {
            if (link.getParent().toRealPath().startsWith("/proc")) {
                return true;
            }
        }
        return false;
    }

    private boolean rename(Path full) {
        try {
            Files.move(file, full);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Deletes full files beyond the configured number or age, and compresses the others. After an
    /// error, the remaining files are processed at the next rotation. Synchronized, because two
    /// threads would compress the same file.
    synchronized void tidy() {
        try {
            List<Path> full = full(file);
            for (int i = 0; i < full.size(); i++) {
                if (rotation.maxBackups() > 0 && i >= rotation.maxBackups() || old(full.get(i))) {
                    Files.deleteIfExists(full.get(i));
                } else if (rotation.compress() && !full.get(i).toString().endsWith(COMPRESSED)) {
                    compress(full.get(i));
                }
            }
        } catch (IOException e) {
            // The directory's path may be an alias that means nothing to the operator.
            System.getLogger(RotatingFile.class.getName()).log(System.Logger.Level.WARNING,
                    "failed to compress or delete old log files: "
                            + e.toString().replace(file.getParent().toString(), "."));
        }
    }

    /// The renamed files of a log, newest first.
    public static List<Path> full(Path file) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(stem(file)) + STAMP_PATTERN
                + Pattern.quote(ending(file)) + "(" + Pattern.quote(COMPRESSED) + ")?");
        try (Stream<Path> files = Files.list(file.toAbsolutePath().getParent())) {
            return files.filter(path -> name.matcher(path.getFileName().toString()).matches())
                    .sorted(Comparator.reverseOrder()).toList();
        }
    }

    private boolean old(Path full) throws IOException {
        Instant oldest = clock.instant().minus(Duration.ofDays(rotation.maxAgeDays()));
        return rotation.maxAgeDays() > 0
                && Files.getLastModifiedTime(full).toInstant().isBefore(oldest);
    }

    private static void compress(Path full) throws IOException {
        Path target = full.resolveSibling(full.getFileName() + COMPRESSED);
        Files.deleteIfExists(target);
        create(target, Optional.of(full));
        try (InputStream in = Files.newInputStream(full);
                OutputStream compressed = new GZIPOutputStream(Files.newOutputStream(target))) {
            in.transferTo(compressed);
        }
        Files.delete(full);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
