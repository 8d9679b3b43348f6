package kv.client.copy;

/// How to copy keys. Immutable.
///
/// @param replaceUpTo the last revision whose values may be replaced, such as that of a preview;
///     0 to keep all values
/// @param dryRun whether to find the outcome without a change
/// @param maxOperations maximum number of operations in a transaction; servers accept 128 unless
///     they are configured otherwise
public record CopyOptions(long replaceUpTo, boolean dryRun, int maxOperations) {

    /// Checks the number of operations.
    public CopyOptions {
        if (maxOperations < 2) {
            throw new IllegalArgumentException("a transaction needs at least 2 operations");
        }
    }

    /// @param overwrite whether to replace all values, or none
    public CopyOptions(boolean overwrite, boolean dryRun, int maxOperations) {
        this(overwrite ? Long.MAX_VALUE : 0, dryRun, maxOperations);
    }
}
