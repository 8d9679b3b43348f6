package kv.fuzz.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.spi.storage.Table;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.store.schema.ClusterRows;
import kv.store.schema.ConfStateRow;
import kv.store.schema.InvalidRow;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.LeaseRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The value of a row. kvd's decoders of keys and leases must refuse what protobuf-java refuses,
/// and otherwise read the same fields. In any table, the row must be valid or an [InvalidRow].
public final class RowsTarget implements Target {

    /// A key for each format of a value.
    private static final List<Place> PLACES = List.of(
            new Place(Table.KEY, RevisionKey.of(2, 0)), new Place(Table.LEASE, LeaseRow.key(-7)),
            new Place(Table.AUTH_USERS, Bytes.of("a")), new Place(Table.AUTH_ROLES, Bytes.of("a")),
            new Place(Table.MEMBERS, MemberRow.key(1)),
            new Place(Table.CLUSTER, Bytes.of(ClusterRows.DOWNGRADE)),
            new Place(Table.META, MetaRows.key(MetaRows.CONF_STATE)));

    private record Place(Table table, byte[] key) {
        boolean takes(byte[] row) {
            Optional<InvalidRow> invalid = InvalidRow.of(table, key, row);
            invalid.ifPresent(InvalidRow::describe);
            invalid.ifPresent(InvalidRow::repairedValue);
            return invalid.isEmpty();
        }
    }

    private record Key(ByteString key, Stamp stamp, ByteString value) {
    }

    private interface Decoder<T> {
        T decode(byte[] row) throws InvalidProtocolBufferException;
    }

    @Override
    public boolean accepts(byte[] row) {
        assertEquals(decode(RowsTarget::libraryKey, row), decode(RowsTarget::ownKey, row));
        assertEquals(decode(RowsTarget::libraryLease, row), decode(LeaseRow::decode, row));
        return !PLACES.stream().filter(place -> place.takes(row)).toList().isEmpty();
    }

    private static <T> Optional<T> decode(Decoder<T> decoder, byte[] row) {
        try {
            return Optional.of(decoder.decode(row));
        } catch (InvalidProtocolBufferException | UncheckedIOException refusal) {
            return Optional.empty();
        }
    }

    private static Key libraryKey(byte[] row) throws InvalidProtocolBufferException {
        KeyValue read = KeyValue.parseFrom(row);
        return new Key(read.getKey(), new Stamp(read.getCreateRevision(), read.getModRevision(),
                read.getVersion(), read.getLease()), read.getValue());
    }

    private static Key ownKey(byte[] row) {
        KeyValueCodec.Fields read = KeyValueCodec.read(row, 0, row.length);
        return new Key(ByteString.copyFrom(read.key()), read.stamp(),
                ByteString.copyFrom(row, read.valueOffset(), read.valueSize()));
    }

    /// No class is generated for leases. A header also has only numbers, in the same fields.
    private static LeaseRow libraryLease(byte[] row) throws InvalidProtocolBufferException {
        ResponseHeader read = ResponseHeader.parseFrom(row);
        return new LeaseRow(read.getClusterId(), read.getMemberId(), read.getRevision());
    }

    @Override
    public List<byte[]> seeds() {
        byte[] key = Bytes.of("a");
        return List.of(
                KeyValueCodec.encode(key, new Stamp(2, 300, 4, -5), ByteString.copyFromUtf8("b")),
                KeyValueCodec.encode(key, Stamp.TOMBSTONE, ByteString.EMPTY),
                new LeaseRow(-7, 600, 30).encode(),
                new MemberRow(1, List.of("http://a.invalid:1"), true, "a", List.of()).encode(),
                new ClusterRows.Downgrade("3.6.0", true).encode(),
                new ConfStateRow(List.of(1L, -2L), List.of(), List.of(3L), List.of(), false)
                        .encode());
    }
}
