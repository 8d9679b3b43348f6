package kv.admin.keys;

import java.util.function.Supplier;

/// Lets the process decode, check or compare one value at a time. That work takes many times the
/// value's size from the member's heap, also after a small request. Thread-safe.
final class ValueWork {

    private ValueWork() {
    }

    /// @param work must not wait for the cluster or a browser
    static synchronized <T> T alone(Supplier<T> work) {
        return work.get();
    }
}
