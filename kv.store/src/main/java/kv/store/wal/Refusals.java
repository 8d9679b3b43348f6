package kv.store.wal;

import kv.store.file.RecoveryAdvice;
import kv.store.file.StoreRefusal;

/// Creates the error messages for logs with which the server must not start.
final class Refusals {

    static final String REPLACE_MEMBER = RecoveryAdvice.FOR_DAMAGE;

    private Refusals() {}

    static StoreRefusal damaged(Damage damage) {
        return new StoreRefusal(damage.file(), damage.offset(), damage.problem(), REPLACE_MEMBER);
    }

    /// Creates the error for a log whose end looks like an incomplete write, but cannot be removed
    /// because it contains acknowledged entries.
    static StoreRefusal committed(Damage damage, long lastIndex, long mark) {
        return new StoreRefusal(damage.file(), damage.offset(), damage.problem()
                + "; only entries up to " + lastIndex + " are left, but entry " + mark
                + " was committed", REPLACE_MEMBER);
    }
}
