package kv.admin.web;

import java.time.Duration;
import java.util.Optional;
import kv.admin.frame.Live;
import kv.admin.guard.Session;
import kv.admin.guard.Users;
import kv.api.ErrorCode;
import kv.api.KvException;

/// Events that end with the session. The cluster checks a token only at the start of a watch.
///
/// @param live the events
/// @param users knows whether the session lasts
/// @param session the session of the user who receives the events
record UntilLogout(Live live, Users users, Session session) implements Live {

    @Override
    public Optional<Object> next(Duration limit) throws InterruptedException {
        Optional<Object> event = live.next(limit);
        if (!users.lasts(session)) {
            throw new KvException(ErrorCode.INVALID_AUTH_TOKEN);
        }
        return event;
    }

    @Override
    public void close() {
        live.close();
    }
}
