package kv.store.range;

import com.google.protobuf.ByteString;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.schema.KeyValueCodec;

/// A version that was found in the key index, and its row.
///
/// @param hit the data from the index
/// @param row the encoded KeyValue
/// @param fields offsets of the fields in `row`
public record ReadHit(Hit hit, Slice row, KeyValueCodec.Fields fields) {

    static ReadHit of(Hit hit, Slice row) {
        return new ReadHit(hit, row,
                KeyValueCodec.readStored(row.array(), row.offset(), row.length()));
    }

    /// Returns a copy of the value.
    public ByteString value() {
        return ByteString.copyFrom(row.array(), fields.valueOffset(), fields.valueSize());
    }
}
