package kv.plugin.storage.mapdb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mapdb.DataIO;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;

/// A node of a MapDB tree, in MapDB's format. MapDB's own class for nodes is not accessible.
///
/// @param nextRecordId the record of the next node on this level; 0 for the last
/// @param keys in ascending order. They begin with the node's lower bound, which is exclusive,
///     unless it is the first on its level. They end with its upper bound, unless it is the last
/// @param recordIds the record ids of the children, or in a leaf those of the values
record TreeNode(int flags, long nextRecordId, List<byte[]> keys, List<Long> recordIds) {

    static final Serializer<TreeNode> FORMAT = new Format();

    private static final int BRANCH = 8;
    private static final int FIRST = 4;
    private static final int LAST = 2;
    /// Flag: the upper bound of a leaf is also the key of its last value.
    private static final int BOUND_HAS_VALUE = 1;
    private static final int FLAG_BITS = 4;

    boolean isBranch() {
        return has(BRANCH);
    }

    /// Whether this node is the only one on its level.
    boolean isRoot() {
        return has(FIRST) && has(LAST);
    }

    /// Whether a key lies between the bounds.
    boolean covers(byte[] key) {
        return (has(FIRST) || Arrays.compareUnsigned(key, keys.getFirst()) > 0)
                && (has(LAST) || Arrays.compareUnsigned(key, keys.getLast()) <= 0);
    }

    /// The position of the child that covers a key.
    int childFor(byte[] key) {
        int child = 0;
        while (child < recordIds.size() - 1
                && Arrays.compareUnsigned(key, keys.get(upperBoundOf(child))) > 0) {
            child++;
        }
        return child;
    }

    /// One node with the content of this one and the next.
    TreeNode joinedWith(TreeNode right) {
        boolean needsBound = isBranch() || has(BOUND_HAS_VALUE);
        List<byte[]> allKeys = new ArrayList<>(keys.subList(0, keys.size() - (needsBound ? 0 : 1)));
        allKeys.addAll(right.keys.subList(1, right.keys.size()));
        List<Long> allRecords = new ArrayList<>(recordIds);
        allRecords.addAll(right.recordIds);
        return new TreeNode(flags & FIRST | right.flags, right.nextRecordId, allKeys, allRecords);
    }

    /// This branch after a child has absorbed its right sibling.
    TreeNode withoutChildAfter(int child) {
        List<byte[]> fewerKeys = new ArrayList<>(keys);
        fewerKeys.remove(upperBoundOf(child));
        List<Long> fewerRecords = new ArrayList<>(recordIds);
        fewerRecords.remove(child + 1);
        return new TreeNode(flags, nextRecordId, fewerKeys, fewerRecords);
    }

    private int upperBoundOf(int child) {
        return has(FIRST) ? child : child + 1;
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private static final class Format implements Serializer<TreeNode> {

        @Override
        public void serialize(DataOutput2 out, TreeNode node) throws IOException {
            out.packInt(DataIO.parity1Set((node.keys.size() << FLAG_BITS | node.flags) << 1));
            if (!node.has(LAST)) {
                out.packLong(node.nextRecordId);
            }
            TableMaps.KEYS.valueArraySerialize(out,
                    TableMaps.KEYS.valueArrayFromArray(node.keys.toArray()));
            if (node.isBranch()) {
                for (long child : node.recordIds) {
                    out.packLong(child);
                }
            } else {
                TableMaps.RECORDS.valueArraySerialize(out,
                        TableMaps.RECORDS.valueArrayFromArray(node.recordIds.toArray()));
            }
        }

        @Override
        public TreeNode deserialize(DataInput2 in, int available) throws IOException {
            int head = DataIO.parity1Get(in.unpackInt()) >>> 1;
            int flags = head & (1 << FLAG_BITS) - 1;
            int keyCount = head >>> FLAG_BITS;
            var node = new TreeNode(flags, (flags & LAST) != 0 ? 0 : in.unpackLong(),
                    new ArrayList<>(), new ArrayList<>());
            Object keys = keyCount == 0 ? null : TableMaps.KEYS.valueArrayDeserialize(in, keyCount);
            for (int i = 0; i < keyCount; i++) {
                node.keys.add(TableMaps.KEYS.valueArrayGet(keys, i));
            }
            int innerKeys = keyCount - (node.has(FIRST) ? 0 : 1) - (node.has(LAST) ? 0 : 1);
            int count = innerKeys + (node.isBranch() || node.has(BOUND_HAS_VALUE) ? 1 : 0);
            Object values =
                    node.isBranch() ? null : TableMaps.RECORDS.valueArrayDeserialize(in, count);
            for (int i = 0; i < count; i++) {
                node.recordIds.add(node.isBranch()
                        ? in.unpackLong() : TableMaps.RECORDS.valueArrayGet(values, i));
            }
            return node;
        }
    }
}
