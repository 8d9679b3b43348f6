package kv.member.local;

import com.google.gson.JsonObject;

/// One of kvd's own calls. A client may repeat it, so it must be idempotent.
///
/// @param name the path after `/kvd/`
/// @param rights who may make it while authentication is on
/// @param changes whether it changes something, so that it must be posted and is audited
/// @param handler answers it
public record LocalCall(String name, Rights rights, boolean changes, Handler handler) {

    /// Who may make a call.
    public enum Rights { ROOT, USER }

    /// Answers a call, on a virtual thread of its own. It may block.
    @FunctionalInterface
    public interface Handler {
        /// @param request the body, or the parameters of the query as strings
        /// @param user the caller; empty while authentication is off
        /// @throws kv.api.KvException to refuse the call
        JsonObject answer(JsonObject request, String user);
    }

    /// A question that only root may ask.
    public static LocalCall forRoot(String name, Handler handler) {
        return new LocalCall(name, Rights.ROOT, false, handler);
    }

    /// A question that every user may ask.
    public static LocalCall forUsers(String name, Handler handler) {
        return new LocalCall(name, Rights.USER, false, handler);
    }

    /// A change that only root may make. The audit records its request, so that has no secrets.
    public static LocalCall change(String name, Handler handler) {
        return new LocalCall(name, Rights.ROOT, true, handler);
    }
}
