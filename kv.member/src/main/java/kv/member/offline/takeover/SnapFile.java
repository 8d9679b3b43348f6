package kv.member.offline.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import kv.api.pb.raftpb.Snapshot;
import kv.api.pb.raftpb.SnapshotMetadata;
import kv.member.cluster.ConfStates;
import kv.member.log.Log;
import kv.raft.model.ConfState;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.wal.WalPosition;

/// One of etcd's files `member/snap/<term>-<index>.snap`: a position in the log, and the content of
/// the v2 store at that position, which includes the members but not the keys.
///
/// @param path the file
/// @param at position of the newest entry that it includes
/// @param configuration Raft's configuration at that position
/// @param document the v2 store as JSON
record SnapFile(Path path, WalPosition at, ConfState configuration, byte[] document) {

    private static final Log LOG = Log.of(SnapFile.class);
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.snap");
    private static final long MAX_BYTES = 1 << 30;

    /// The paths of all such files in a directory, newest first.
    static List<Path> list(FileAccess files, Path directory) throws IOException {
        return files.list(directory).reversed().stream()
                .filter(name -> NAME.matcher(name).matches()).map(directory::resolve).toList();
    }

    /// Reads a file.
    ///
    /// @return empty if the file is damaged; like etcd, the caller then uses an older file
    static Optional<SnapFile> read(FileAccess files, Path path) throws IOException {
        Optional<SnapFile> read = decode(path, content(files, path));
        if (read.isEmpty()) {
            LOG.warn("ignoring a damaged snapshot file", "path", path);
        }
        return read;
    }

    private static byte[] content(FileAccess files, Path path) throws IOException {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            long size = file.sizeBytes();
            byte[] content = new byte[size > MAX_BYTES ? 0 : (int) size];
            file.read(ByteBuffer.wrap(content), 0);
            return content;
        }
    }

    private static Optional<SnapFile> decode(Path path, byte[] content) {
        try {
            kv.api.pb.snappb.snapshot file = kv.api.pb.snappb.snapshot.parseFrom(content);
            CRC32C crc = new CRC32C();
            crc.update(file.getData().asReadOnlyByteBuffer());
            Snapshot snapshot = Snapshot.parseFrom(file.getData());
            SnapshotMetadata at = snapshot.getMetadata();
            return file.getData().isEmpty() || file.getCrc() != (int) crc.getValue()
                    ? Optional.empty()
                    : Optional.of(new SnapFile(path, new WalPosition(at.getIndex(), at.getTerm()),
                            ConfStates.decode(at.getConfState().toByteString()),
                            snapshot.getData().toByteArray()));
        } catch (InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }
}
