package kv.store.index;

import java.io.DataInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/// Builds a key index from versions that arrive in any order, as a merge sort does. Thread-safe.
///
/// Inserting versions one by one would visit a random leaf for each, and pack every leaf many
/// times. Instead, each thread passes its versions to a [VersionSorter], which sorts them into
/// runs. [#finish] merges the runs and writes each leaf once.
public final class IndexLoader {

    private final long maxUnmergedBytes;
    private final Pages pages;
    private final List<SortedRun.Reader> runs = new ArrayList<>();
    private long unmergedBytes;

    /// Creates a loader without versions.
    ///
    /// @param maxUnmergedBytes memory for the runs that were added since the last merge
    public IndexLoader(long maxUnmergedBytes) {
        this(maxUnmergedBytes, new Pages());
    }

    IndexLoader(long maxUnmergedBytes, Pages pages) {
        this.maxUnmergedBytes = maxUnmergedBytes;
        this.pages = pages;
    }

    /// Creates the sorter for one thread.
    public VersionSorter sorter() {
        return new VersionSorter(this::add);
    }

    /// Returns the index of all versions. Every sorter must have been flushed.
    public synchronized KeyIndex finish() {
        IndexBuilder builder = new IndexBuilder(pages);
        merge(builder);
        return builder.finish();
    }

    /// Like [#finish()], and includes the versions that an [IndexWriter] has written. They are not
    /// in memory before their leaves are.
    ///
    /// @param compacted the versions that a compaction at this revision removes are left out
    public synchronized KeyIndex finish(DataInput saved, long compacted) throws IOException {
        IndexBuilder builder = new IndexBuilder(pages);
        Uncompacted target = new Uncompacted(compacted, builder);
        runs.add(SortedRun.reader(saved));
        try {
            merge(target);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
        target.flush();
        return builder.finish();
    }

    /// Adds a run. A key with many versions takes room in many runs, but only once in the index. So
    /// runs are merged early if they take too much of the heap.
    private synchronized void add(SortedRun run) {
        runs.add(run.reader());
        unmergedBytes += run.finish();
        if (unmergedBytes > maxUnmergedBytes) {
            SortedRun merged = new SortedRun();
            merge(merged);
            merged.finish();
            runs.add(merged.reader());
            unmergedBytes = 0;
        }
    }

    /// Moves the versions of all runs to `target`.
    private void merge(SortedVersions target) {
        PriorityQueue<SortedRun.Reader> readers = new PriorityQueue<>();
        runs.stream().filter(SortedRun.Reader::next).forEach(readers::add);
        runs.clear();
        while (!readers.isEmpty()) {
            SortedRun.Reader least = readers.remove();
            if (least.passUpTo(readers.peek(), target)) {
                readers.add(least);
            }
        }
    }
}
