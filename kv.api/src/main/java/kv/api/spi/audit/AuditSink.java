package kv.api.spi.audit;

import java.io.IOException;
import java.util.List;

/// Receives the audit records of one member. It has a queue and a thread of its own, so it may
/// block: that delays neither requests nor other sinks.
@FunctionalInterface
public interface AuditSink extends AutoCloseable {

    /// Takes the next records, oldest first. Called by one thread at a time.
    ///
    /// Records are lost if this throws, or if the queue is full. They are counted, and the next
    /// list begins with a record of the call `audit/Lost` that has their number.
    void write(List<AuditRecord> records) throws IOException;

    /// Releases the sink's resources. Called when the member has stopped and the queue is empty, or
    /// after two seconds. The shutdown waits one second for this method.
    @Override
    default void close() {
        // nothing to release by default
    }
}
