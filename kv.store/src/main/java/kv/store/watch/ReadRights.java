package kv.store.watch;

import java.util.function.Predicate;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.WatchService;
import kv.store.range.Interval;

/// What the client of a watch stream may read. Immutable. Streams compare these objects by their
/// identity, so each change of a client's rights needs a new one.
public final class ReadRights {

    /// The rights of a client whose login no longer counts. Its stream ends with [#loginEnded].
    public static final ReadRights LOGIN_ENDED = new ReadRights(keys -> false);
    /// The rights of a client that is never restricted.
    public static final ReadRights UNRESTRICTED = new ReadRights(keys -> true);

    private final Predicate<Interval> readable;

    /// @param readable whether the client may read all keys of a range
    public ReadRights(Predicate<Interval> readable) {
        this.readable = readable;
    }

    /// Whether a stream has ended with this error because of [#LOGIN_ENDED].
    public static boolean isLoginEnded(KvException error) {
        return WatchService.LOGIN_ENDED.equals(error.getMessage());
    }

    /// After `UNAVAILABLE`, clients log in and resume their watches. Go's client would close a
    /// canceled watch in silence.
    static KvException loginEnded() {
        return new KvException(StatusCode.UNAVAILABLE, WatchService.LOGIN_ENDED);
    }

    boolean mayRead(Interval keys) {
        return readable.test(keys);
    }
}
