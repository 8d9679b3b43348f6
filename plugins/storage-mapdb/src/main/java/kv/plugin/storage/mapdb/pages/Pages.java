package kv.plugin.storage.mapdb.pages;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.spi.storage.StorageException;
import kv.plugin.storage.mapdb.pages.Journal.Flush;
import kv.plugin.storage.mapdb.pages.OldPages.OldPage;

/// The pages of a store. The engine's thread publishes and flushes changes; any thread may read
/// through a [PageVersion].
///
/// - `fresh` contains exactly the pages that are committed but not flushed. Their arrays do not
///   change.
/// - A page is removed from `fresh` only after it was written to the page file.
/// - The list of versions, and publishing, are guarded by this object's lock, so that no reader
///   sees a part of a commit.
public final class Pages implements AutoCloseable {

    /// Size of the data in a page in bytes.
    public static final int PAGE_BYTES = PageFormat.DATA_BYTES;

    /// A page of zeros. The journal records such a page without its bytes. The array must not be
    /// changed.
    public static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final PageFiles files;
    private final PageFile file;
    private final long journalBytes;
    private final Map<Integer, byte[]> fresh = new ConcurrentHashMap<>();
    private final List<PageVersion> versions = new ArrayList<>();
    private final JournaledPages journaled = new JournaledPages();
    private final OldPages old;
    private Flush last = new Flush(0, 0);
    private Journal journal;
    private volatile int count;
    private boolean retired;

    private Pages(PageFiles files, PageFile file, long journalBytes) {
        this.files = files;
        this.file = file;
        this.journalBytes = journalBytes;
        this.old = new OldPages(files);
    }

    /// Opens the store in a directory and replays its journal.
    ///
    /// @param journalBytes journal size at which the page file is synced and a new journal started
    public static Pages open(PageFiles files, long journalBytes) {
        Pages pages = new Pages(files, PageFile.open(files.pages()), journalBytes);
        try {
            pages.journal = Journal.open(files.journal());
            pages.journal.force();
            pages.replay();
            files.removeOthers();
            files.deleteOldPages();
            return pages;
        } catch (StorageException e) {
            pages.close();
            throw e;
        }
    }

    /// Opens the store in a directory without writing to it. Pages that are in its journal are read
    /// from there.
    public static Pages openReadOnly(PageFiles files) {
        Pages pages = new Pages(files, PageFile.openReadOnly(files.pages()), 0);
        try {
            pages.journal = Journal.openReadOnly(files.journal());
            pages.load();
            return pages;
        } catch (StorageException e) {
            pages.close();
            throw e;
        }
    }

    /// Creates a store without pages, which only counts as the directory's store after [#takeOver].
    public static Pages create(PageFiles files, long journalBytes) {
        return new Pages(files, PageFile.create(files.unfinishedPages()), journalBytes);
    }

    /// Like [#create], in the next pair of files.
    public Pages createNext() {
        return create(files.next(), journalBytes);
    }

    /// Syncs the pages of a store that has no journal yet, so that [#complete] has little to sync.
    public void flushUnfinished() {
        flush();
        file.force();
    }

    /// Makes the content durable. Afterwards [#takeOver] needs no more disk space.
    public void complete() {
        flushUnfinished();
        journal = Journal.start(files.journal(), last.number(), last.pages());
    }

    /// Makes this completed store the directory's only one.
    ///
    /// @throws StorageException if it fails; the directory then contains either the old or the new
    ///        store
    public void takeOver() {
        files.takeOver();
        file.renamed(files.pages());
        files.removeOthers();
    }

    private void replay() {
        last = journal.before();
        journal.replay((flush, entries) -> last = flush);
        file.lastFlush(last.number());
        requireNothingNewer();
        journal.replay((flush, entries) -> {
            extend(flush.pages());
            file.write(entries.numbers(), entries.source(), flush.number());
        });
        file.requirePages(last.pages());
        count = last.pages();
        if (!journal.isEmpty()) {
            checkpoint();
        }
    }

    private void load() {
        last = journal.before();
        journal.replay((flush, entries) -> {
            last = flush;
            journaled.add(entries);
        });
        journaled.map(files.journal());
        file.lastFlush(last.number());
        requireNothingNewer();
        count = last.pages();
        int stored = count;
        while (journaled.contains(stored - 1)) {
            stored--;
        }
        file.requirePages(stored);
    }

    /// Every flush writes page 0, after its journal record is durable. So if page 0 is valid and
    /// newer than the last record, records are missing at the end of the journal.
    private void requireNothingNewer() {
        long newest = file.newestFlush();
        if (newest > last.number()) {
            throw Damage.of(files.journal(), "its last record is flush " + last.number()
                    + ", and " + files.pages().getFileName() + " contains flush " + newest);
        }
    }

    /// Whether the store was opened with [#openReadOnly].
    public boolean readOnly() {
        return file.readOnly();
    }

    /// Number of pages after the newest commit.
    public int count() {
        return count;
    }

    /// Size of the pages that are committed but not flushed.
    public long freshBytes() {
        return (long) fresh.size() * PAGE_BYTES;
    }

    /// Size of the store on disk in bytes.
    public long sizeBytes() {
        long log = journal == null ? 0 : journal.sizeBytes();
        return pageBytes() + log;
    }

    /// Size of the store on disk in bytes, without the journal.
    public long pageBytes() {
        return (1L + count) * PageFormat.SLOT_BYTES;
    }

    /// Makes changed pages visible, all at once.
    ///
    /// @param changed the new content of pages by page number; the caller must not use it
    ///     afterwards
    /// @param pages number of pages, not less than before
    public synchronized void publish(Map<Integer, byte[]> changed, int pages) {
        if (!versions.isEmpty()) {
            changed.keySet().forEach(page -> versions.getLast().keep(page, old));
        }
        fresh.putAll(changed);
        count = pages;
    }

    /// Returns the pages after the newest commit. The caller must release the result.
    public PageVersion version() {
        return version(new ConcurrentHashMap<>());
    }

    synchronized PageVersion version(Map<Integer, OldPage> kept) {
        PageVersion version = new PageVersion(this, count, kept);
        if (!versions.isEmpty()) {
            versions.getLast().newer(version);
        }
        versions.add(version);
        return version;
    }

    synchronized void release(PageVersion version) {
        int at = versions.indexOf(version);
        if (at > 0) {
            versions.get(at - 1).inherit(version, old);
        } else {
            version.free(old);
        }
        versions.remove(at);
        closeIfUnused();
    }

    /// Makes all published changes durable.
    public void flush() {
        if (fresh.isEmpty() || readOnly()) {
            return;
        }
        fresh.putIfAbsent(0, page(0));
        int[] numbers = fresh.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
        Flush next = new Flush(last.number() + 1, count);
        if (journal != null) {
            journal.append(next, numbers, fresh::get);
        }
        last = next;
        file.lastFlush(next.number());
        extend(count);
        file.write(numbers, fresh::get, next.number());
        fresh.clear();
        if (journal != null && journal.sizeBytes() >= journalBytes) {
            checkpoint();
        }
    }

    /// Verifies the pages on disk with `from <= number < to`, except those that are outdated there.
    public void verify(int from, int to) {
        for (int page = from; page < to; page++) {
            String fault = journaled.contains(page) ? null : file.fault(page);
            if (fault != null) {
                throw file.damaged(page, fault);
            }
        }
    }

    /// The newest content of a page, in an array that does not change.
    public byte[] page(int page) {
        byte[] newest = fresh.get(page);
        if (newest != null) {
            return newest;
        }
        byte[] bytes = new byte[PAGE_BYTES];
        String fault = copyStored(page, 0, bytes, 0, PAGE_BYTES);
        if (fault != null) {
            throw file.damaged(page, fault);
        }
        return bytes;
    }

    /// Copies bytes of the newest version of a page. During a flush they may be partly written.
    ///
    /// @return a description of the damage; null if the page is valid
    public String copyNewest(int page, int at, byte[] into, int position, int length) {
        byte[] newest = fresh.get(page);
        if (newest == null) {
            return copyStored(page, at, into, position, length);
        }
        System.arraycopy(newest, at, into, position, length);
        return null;
    }

    private String copyStored(int page, int at, byte[] into, int position, int length) {
        if (readOnly() && journaled.contains(page)) {
            journaled.copy(page, at, into, position, length);
            return null;
        }
        return file.copy(page, at, into, position, length);
    }

    /// Creates the exception for damage that [#copyNewest] has found.
    public StorageException damaged(int page, String fault) {
        return file.damaged(page, fault);
    }

    /// Deletes the files of an unfinished copy.
    public void removeUnfinished() {
        files.removeOthers();
    }

    /// Closes the journal, and the page file once no version is in use.
    @Override
    public synchronized void close() {
        retired = true;
        if (journal != null) {
            journal.close();
        }
        closeIfUnused();
    }

    private void closeIfUnused() {
        if (retired && versions.isEmpty()) {
            journaled.close();
            file.close();
        }
    }

    private void checkpoint() {
        file.force();
        journal.close();
        journal = Journal.start(files.journal(), last.number(), last.pages());
    }

    private void extend(int pages) {
        try {
            file.extend(pages);
        } catch (IOException e) {
            throw Damage.failed(file.path(), e);
        }
    }
}
