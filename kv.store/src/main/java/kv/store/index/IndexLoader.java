package kv.store.index;

import java.util.ArrayList;
import java.util.Arrays;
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
    private final List<SortedRun> runs = new ArrayList<>();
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

    /// Adds all versions to an index that has only older ones. In the order of their keys, each
    /// leaf is visited once. Every sorter must have been flushed.
    public synchronized void addTo(KeyIndex index) {
        index.tighten(true); // the member may have needed that
        merge((bytes, key, version, end) -> index.add(
                Versions.read(bytes, version, Arrays.copyOfRange(bytes, key, version))));
    }

    /// Adds a run. A key with many versions takes room in many runs, but only once in the index. So
    /// runs are merged early if they take too much of the heap.
    private synchronized void add(SortedRun run) {
        runs.add(run);
        unmergedBytes += run.finish();
        if (unmergedBytes > maxUnmergedBytes) {
            SortedRun merged = new SortedRun();
            merge(merged);
            merged.finish();
            runs.add(merged);
            unmergedBytes = 0;
        }
    }

    /// Moves the versions of all runs to `target`.
    private void merge(SortedVersions target) {
        PriorityQueue<SortedRun.Reader> readers = new PriorityQueue<>();
        runs.stream().map(SortedRun::reader).filter(SortedRun.Reader::next).forEach(readers::add);
        runs.clear();
        while (!readers.isEmpty()) {
            SortedRun.Reader least = readers.remove();
            if (least.passUpTo(readers.peek(), target)) {
                readers.add(least);
            }
        }
    }
}
