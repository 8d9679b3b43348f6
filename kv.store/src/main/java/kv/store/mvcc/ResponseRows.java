package kv.store.mvcc;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.pb.mvccpb.KeyValue;
import kv.store.index.Hit;
import kv.store.range.KeyReads;
import kv.store.range.ReadBudget;

/// Reads the rows that are only needed for the response to a request, and limits their memory. Used
/// by one thread at a time.
///
/// All members must apply an entry with the same result, but only one of them responds, and their
/// memory differs. So exceeding the limit never interrupts a transaction: the remaining rows are
/// skipped, the changes are made, and the client gets [#refusal()] instead of the response.
final class ResponseRows {

    private final ReadBudget usual;
    private ReadBudget budget;
    private boolean needed = true;
    private KvException refusal;

    /// @param usual counts the rows of a request that has no budget of its own
    ResponseRows(ReadBudget usual) {
        this.usual = usual;
        budget = usual;
    }

    /// Begins the next request.
    void begin() {
        end();
        budget = usual.withoutWaiting();
        needed = true;
        refusal = null;
    }

    /// Counts the rows of this request in its own budget, which its caller closes.
    void countIn(ReadBudget own) {
        budget = own.withoutWaiting();
    }

    /// Releases the memory of a request that has no budget of its own.
    void end() {
        usual.close();
    }

    /// Skips all rows of this request, because this member sends no response.
    void skip() {
        needed = false;
    }

    /// Whether the response still needs rows: they are not skipped, and the budget is not exceeded.
    boolean needed() {
        return needed;
    }

    /// Reads the key-value pairs of some keys. Returns an empty list if they are not needed.
    List<KeyValue> pairs(KeyReads reads, List<Hit> hits) {
        return read(limit -> reads.pairs(hits, limit), List.of());
    }

    /// Runs a read whose result is only needed for the response.
    ///
    /// @param nothing returned instead if the result is not needed or exceeds the budget
    <T> T read(Function<ReadBudget, T> rows, T nothing) {
        if (!needed) {
            return nothing;
        }
        try {
            return rows.apply(budget);
        } catch (KvException tooLarge) {
            refusal = tooLarge;
            needed = false;
            return nothing;
        }
    }

    /// The error to send if the response is incomplete; empty if it is complete.
    Optional<KvException> refusal() {
        return Optional.ofNullable(refusal);
    }
}
