package kv.store.file;

/// Keeps other servers out of a data directory until it is closed. Any thread.
public interface DirectoryLock extends AutoCloseable {

    /// Takes the lock again, in case the process has lost it.
    ///
    /// @return false if another process has taken it, or could take it
    default boolean renew() {
        return true;
    }

    @Override
    void close();
}
