package kv.member.upkeep.timeline;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.member.log.Log;
import kv.member.upkeep.timeline.RevisionTimeline.Content;
import kv.member.upkeep.timeline.RevisionTimeline.Span;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// Saves a [RevisionTimeline] in the file `member/revision.times`. No failure of this file affects
/// the member. Used by one thread.
public final class RevisionTimelineFile {

    private static final Log LOG = Log.of(RevisionTimelineFile.class);
    private static final int FORMAT_VERSION = 1;

    private final FileAccess files;
    private final Path path;
    private final Path temporaryPath;
    private final long clusterId;
    private boolean failing;

    /// Refers to the file in a data directory.
    public RevisionTimelineFile(FileAccess files, Path dataDirectory, long clusterId) {
        this.files = files;
        this.clusterId = clusterId;
        path = DataDirectory.revisionTimes(dataDirectory).getFirst();
        temporaryPath = DataDirectory.revisionTimes(dataDirectory).getLast();
    }

    Optional<Content> read() {
        try {
            return files.exists(path)
                    ? Optional.of(new CheckedFile(files, path).read(this::decode))
                    : Optional.empty();
        } catch (IOException unusable) {
            LOG.warn("ignored the saved times of revisions", "path", path,
                    "error", unusable.getMessage());
            return Optional.empty();
        }
    }

    private Content decode(DataInputStream in) throws IOException {
        if (in.readInt() != FORMAT_VERSION || in.readLong() != clusterId) {
            throw new IOException("it belongs to another release or another cluster");
        }
        List<Span> spans = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            spans.add(new Span(in.readLong(), in.readLong(), in.readLong()));
        }
        return new Content(spans, in.readLong());
    }

    void write(Content content) {
        try {
            new CheckedFile(files, temporaryPath).write(out -> encode(content, out));
            files.rename(temporaryPath, path);
            failing = false;
        } catch (IOException failed) {
            if (!failing) {
                LOG.warn("could not save the times of revisions", "path", path,
                        "error", failed.getMessage());
            }
            failing = true;
        }
    }

    private void encode(Content content, DataOutputStream out) throws IOException {
        out.writeInt(FORMAT_VERSION);
        out.writeLong(clusterId);
        out.writeInt(content.spans().size());
        for (Span span : content.spans()) {
            out.writeLong(span.lastRevision());
            out.writeLong(span.earliestMs());
            out.writeLong(span.latestMs());
        }
        out.writeLong(content.notBeforeMs());
    }
}
