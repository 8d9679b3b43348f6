package kv.client.copy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.OptionalLong;

/// Receives the outcome for each key, in their order. Called by the thread that copies.
@FunctionalInterface
public interface Outcomes {

    /// Called after the transaction that contains the key.
    void add(Outcome outcome, ByteString key);

    /// Called after [#add] for a replaced key that gets another lease, or loses its lease.
    default void onLeaseChange() {
    }

    /// Called after each transaction that has written, or may have.
    ///
    /// @param revision empty if the transaction's outcome is unknown
    default void onTransaction(List<KeyWrite> writes, OptionalLong revision) {
    }
}
