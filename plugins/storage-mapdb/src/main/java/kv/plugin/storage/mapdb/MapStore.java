package kv.plugin.storage.mapdb;

import java.util.Arrays;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine.Progress;
import kv.api.spi.storage.StorageEngine.Sizes;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.mapdb.pages.PageFiles;
import kv.plugin.storage.mapdb.pages.Pages;

/// The tables in one pair of files. Only the engine's thread changes them; any thread may take a
/// view. A [StoreCopy] creates a new pair of files.
final class MapStore {

    /// Number of pages that a verification reads in one step.
    private static final int STEP_PAGES = 2048;

    private final PageFiles files;
    private final Pages pages;
    private final WriteVolume volume;
    private final TableMaps tables;
    private volatile CommitView newest;
    private boolean closed;
    private volatile Sizes sizes;

    private MapStore(PageFiles files, Pages pages, boolean exists) {
        this.files = files;
        this.pages = pages;
        volume = new WriteVolume(pages);
        tables = exists ? TableMaps.open(volume) : TableMaps.create(volume);
        publish();
    }

    /// Opens the store on existing pages, and closes them if that fails.
    static MapStore open(Pages pages, PageFiles files) {
        try {
            return new MapStore(files, pages, true);
        } catch (RuntimeException | Error e) {
            pages.close();
            throw e;
        }
    }

    /// Creates an empty store, which replaces the current one with [#takeOver].
    static MapStore create(PageFiles files, long journalBytes) {
        return new MapStore(files, Pages.create(files, journalBytes), false);
    }

    /// Makes the content durable. Afterwards [#takeOver] needs no more disk space.
    void complete() {
        publish();
        pages.complete();
    }

    /// Makes this completed store the only one in the directory.
    void takeOver() {
        pages.takeOver();
        publish();
    }

    CommitPoint point() {
        return tables.point();
    }

    boolean readOnly() {
        return pages.readOnly();
    }

    Sizes sizes() {
        return sizes;
    }

    long unusedPageBytes() {
        return tables.freeBytes();
    }

    TableMaps tables() {
        return tables;
    }

    void commit(WriteBatch batch) {
        tables.apply(batch);
        tables.point(new CommitPoint(batch.sequence(), batch.consistentIndex()));
        publish();
    }

    /// Number of bytes that are committed but not flushed.
    long unflushedBytes() {
        return pages.freshBytes();
    }

    void flush() {
        pages.flush();
    }

    /// Returns a view of the newest commit, which the caller must release. Returns null if another
    /// store has replaced this one.
    CommitView view() {
        CommitView view = newest;
        if (view != null && view.hold()) {
            return view;
        }
        synchronized (this) {
            if (closed) {
                return null;
            }
            if (newest == null) {
                newest = new CommitView(pages.version());
            }
            newest.hold();
            return newest;
        }
    }

    /// Creates an empty store in the next pair of files.
    MapStore createNext() {
        return new MapStore(files.next(), pages.createNext(), false);
    }

    /// Deletes the files of an unfinished copy.
    void removeUnfinished() {
        pages.removeUnfinished();
    }

    /// Reads every page and then every row, and fails if one is damaged. Each of the two counts as
    /// half of the work.
    void verify(Progress progress) {
        pages.flush();
        int count = pages.count();
        long total = 2L * count;
        for (int from = 0; from < count; from += STEP_PAGES) {
            int to = Math.min(count, from + STEP_PAGES);
            pages.verify(from, to);
            if (!progress.reached(to, total)) {
                return;
            }
        }
        RowOrderCheck rows = new RowOrderCheck(bytes ->
                progress.reached(Math.min(total, count + bytes / Pages.PAGE_BYTES), total));
        if (Arrays.stream(Table.values()).allMatch(table -> rows.check(tables, table))) {
            progress.reached(total, total);
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
            dropNewest();
        }
        pages.close();
    }

    /// Writes the changes of an unfinished copy to its file, if they have reached this size.
    void flushIfChanged(long bytes) {
        if (volume.changedBytes() >= bytes) {
            publish();
            pages.flushUnfinished();
        }
    }

    private synchronized void publish() {
        dropNewest();
        volume.publish();
        sizes = new Sizes(pages.sizeBytes(), pages.pageBytes() - tables.freeBytes());
    }

    private synchronized void dropNewest() {
        CommitView view = newest;
        newest = null;
        if (view != null) {
            view.release();
        }
    }
}
