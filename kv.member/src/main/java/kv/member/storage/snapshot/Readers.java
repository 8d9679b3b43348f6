package kv.member.storage.snapshot;

import java.util.function.Consumer;
import kv.api.KvException;

/// Runs tasks on the threads `kvd-save`.
@FunctionalInterface
public interface Readers {

    /// Runs `task`. If no thread is available, calls `refusal` with an error.
    void run(Runnable task, Consumer<KvException> refusal);
}
