package kv.store.index;

import java.util.function.Predicate;
import kv.store.schema.BigEndian;
import kv.store.schema.Varints;

/// The versions of keys as records in the bytes of a leaf. A record never changes after it was
/// written. It refers to the key's previous version, so a search goes from the newest version back.
///
/// | field | present |
/// |---|---|
/// | one byte with the flags below | always |
/// | main revision | always |
/// | distance to the previous version | [#PREVIOUS] |
/// | distance to an older version, the *jump* | [#PREVIOUS] |
/// | number of older versions | [#PREVIOUS] |
/// | version number, main revision minus create revision | [#UPDATED] |
/// | sub revision | [#SUB] |
/// | size of the row, and its checksum in four bytes | [#ROW] |
/// | lease, eight bytes | [#LEASE] |
///
/// Numbers have variable length, so most first versions take twelve bytes. The jumps form a skip
/// list: finding the newest version at an old revision takes O(log n) steps for n versions.
///
/// A key exists from a put to its tombstone. `put, put, delete, put` at revisions 5 to 8 is
///
/// ```
/// 5 (version 1, created 5)   6 (version 2, created 5)   7 (tombstone)   8 (version 1, created 8)
/// ```
///
/// Compacting at 6 leaves 6, 7 and 8; compacting at 7 or 8 leaves 8.
final class Versions {

    /// Maximum size of a version's record in bytes.
    static final int MAX_BYTES = 1 + 8 * Varints.MAX + Integer.BYTES + Long.BYTES;

    /// Stands for an offset if there is no version.
    static final int NONE = -1;

    private static final int PREVIOUS = 1;
    private static final int TOMBSTONE = 2;
    private static final int UPDATED = 4;
    private static final int SUB = 8;
    private static final int LEASE = 16;
    private static final int ROW = 32;

    private Versions() {
    }

    /// Writes a version.
    ///
    /// @param previous offset of the key's previous version, or [#NONE]
    /// @return the offset after the record
    static int write(byte[] to, int at, Hit version, int previous) {
        boolean first = version.version() == 1 && version.create() == version.main();
        int flags = version.tombstone() ? TOMBSTONE : first ? 0 : UPDATED;
        int end = Varints.write(to, at + 1, version.main());
        if (previous != NONE) {
            if (main(to, previous) > version.main()) {
                throw new IllegalStateException("revision " + version.main()
                        + " of a key comes after revision " + main(to, previous));
            }
            flags |= PREVIOUS;
            end = Varints.write(to, end, at - previous);
            end = Varints.write(to, end, at - jumpFrom(to, previous));
            end = Varints.write(to, end, olderThan(to, previous) + 1L);
        }
        if ((flags & UPDATED) != 0) {
            end = Varints.write(to, end, version.version());
            end = Varints.write(to, end, version.main() - version.create());
        }
        if (version.sub() != 0) {
            flags |= SUB;
            end = Varints.write(to, end, version.sub());
        }
        if (version.rowBytes() != 0) {
            flags |= ROW;
            end = Varints.write(to, end, version.rowBytes());
            LeafLayout.INT.set(to, end, version.checksum());
            end += Integer.BYTES;
        }
        if (version.lease() != 0) {
            flags |= LEASE;
            BigEndian.put(to, end, version.lease());
            end += Long.BYTES;
        }
        to[at] = (byte) flags;
        return end;
    }

    /// Reads a version.
    static Hit read(byte[] from, int at, byte[] key) {
        int flags = from[at];
        long main = main(from, at);
        int next = Varints.end(from, at + 1);
        if ((flags & PREVIOUS) != 0) {
            next = Varints.end(from, Varints.end(from, Varints.end(from, next)));
        }
        long version = (flags & TOMBSTONE) != 0 ? 0 : 1;
        long create = (flags & TOMBSTONE) != 0 ? 0 : main;
        if ((flags & UPDATED) != 0) {
            version = Varints.read(from, next);
            next = Varints.end(from, next);
            create = main - Varints.read(from, next);
            next = Varints.end(from, next);
        }
        long sub = 0;
        if ((flags & SUB) != 0) {
            sub = Varints.read(from, next);
            next = Varints.end(from, next);
        }
        int rowBytes = 0;
        int checksum = 0;
        if ((flags & ROW) != 0) {
            rowBytes = (int) Varints.read(from, next);
            next = Varints.end(from, next);
            checksum = (int) LeafLayout.INT.get(from, next);
            next += Integer.BYTES;
        }
        long lease = (flags & LEASE) != 0 ? BigEndian.get(from, next) : 0;
        return new Hit(key, main, sub, version, create, lease, rowBytes, checksum);
    }

    /// Reads a version and all older ones, without their key.
    ///
    /// @return false if `action` has ended the visit by returning false
    static boolean forEachWhile(byte[] from, int newest, Predicate<Hit> action) {
        int at = newest;
        while (at != NONE && action.test(read(from, at, null))) {
            at = previous(from, at);
        }
        return at == NONE;
    }

    /// The offset after a version's record.
    static int end(byte[] from, int at) {
        return at + write(new byte[MAX_BYTES], 0, read(from, at, null), NONE) + linkBytes(from, at);
    }

    /// The size of the three numbers that refer to older versions.
    private static int linkBytes(byte[] from, int at) {
        int links = Varints.end(from, at + 1);
        return (from[at] & PREVIOUS) == 0
                ? 0 : Varints.end(from, Varints.end(from, Varints.end(from, links))) - links;
    }

    /// Reads the main revision of a version.
    static long main(byte[] from, int at) {
        return Varints.read(from, at + 1);
    }

    /// Compares the revisions of two versions that have the same offset in their arrays.
    static int compare(byte[] one, byte[] other, int at) {
        int order = Long.compare(main(one, at), main(other, at));
        return order != 0
                ? order : Long.compare(read(one, at, null).sub(), read(other, at, null).sub());
    }

    /// Whether a version attaches its key to a lease.
    static boolean leased(byte[] from, int at) {
        return (from[at] & LEASE) != 0;
    }

    static boolean tombstone(byte[] from, int at) {
        return (from[at] & TOMBSTONE) != 0;
    }

    /// Offset of the key's previous version, or [#NONE].
    static int previous(byte[] from, int at) {
        return (from[at] & PREVIOUS) == 0
                ? NONE : at - (int) Varints.read(from, Varints.end(from, at + 1));
    }

    /// Number of older versions of the key.
    static int olderThan(byte[] from, int at) {
        return (from[at] & PREVIOUS) == 0 ? 0 : (int) Varints.read(from,
                Varints.end(from, Varints.end(from, Varints.end(from, at + 1))));
    }

    /// Finds the newest version of a key at or before a revision.
    ///
    /// @param newest offset of the key's newest version
    /// @return the version's offset, or [#NONE] if the key has no version at that revision
    static int newestAt(byte[] from, int newest, long revision) {
        int at = newest;
        while (at != NONE && main(from, at) > revision) {
            int jump = jump(from, at);
            at = main(from, jump) > revision && jump != at ? jump : previous(from, at);
        }
        return at;
    }

    /// Offset of the older version to which a version's jump leads. The first version jumps to
    /// itself.
    private static int jump(byte[] from, int at) {
        return (from[at] & PREVIOUS) == 0 ? at : at - (int) Varints.read(from,
                Varints.end(from, Varints.end(from, at + 1)));
    }

    /// Offset to which the jump of the version after `previous` leads. Two jumps of equal length
    /// are joined to one, as in Myers' applicative random-access stack.
    private static int jumpFrom(byte[] from, int previous) {
        // The length of the jump is the last term if the number of older versions is written as a
        // sum of terms 2^k - 1. Computing it is faster than reading older versions.
        int length = olderThan(from, previous) + 1;
        while ((length & length + 1) != 0) {
            length -= Integer.highestOneBit(length) - 1;
        }
        return length == 1 ? previous : jump(from, jump(from, previous));
    }
}
