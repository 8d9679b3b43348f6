package kv.member.consensus;

import java.util.Map;
import java.util.TreeMap;
import kv.raft.model.LogStorage;

/// The terms of all entries of a log, stored as runs of equal terms. Leaders change rarely, so a
/// log of millions of entries has only a few runs. Confined to kvd-raft.
final class TermRuns {

    private final TreeMap<Long, Long> termByFirstIndex = new TreeMap<>();
    private long base;
    private long last;

    /// @param base index before the first entry
    /// @param baseTerm term at that index
    TermRuns(long base, long baseTerm) {
        this.base = base;
        this.last = base;
        termByFirstIndex.put(base, baseTerm);
    }

    /// Removes all entries. The next one follows `newBase`.
    void beginAt(long newBase, long baseTerm) {
        termByFirstIndex.clear();
        termByFirstIndex.put(newBase, baseTerm);
        base = newBase;
        last = newBase;
    }

    /// Index before the first entry; its term is still known.
    long base() {
        return base;
    }

    /// Index of the newest entry; [#base()] if there is none.
    long last() {
        return last;
    }

    /// The term of an entry, or [LogStorage#UNKNOWN_TERM] outside the log.
    long term(long index) {
        if (index < base || index > last) {
            return LogStorage.UNKNOWN_TERM;
        }
        return termByFirstIndex.floorEntry(index).getValue();
    }

    /// Sets the term of an entry, which becomes the newest one.
    void append(long index, long term) {
        if (index <= last) {
            termByFirstIndex.tailMap(index, true).clear();
        }
        last = index;
        Map.Entry<Long, Long> run = termByFirstIndex.lastEntry();
        if (run.getValue() != term) {
            termByFirstIndex.put(index, term);
        }
    }

    /// Removes the entries up to `index`. The term of `index` itself stays known.
    void compact(long index) {
        long term = term(index);
        termByFirstIndex.headMap(index, true).clear();
        termByFirstIndex.put(index, term);
        base = index;
    }
}
