package kv.member.call.local;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Supplier;
import kv.api.report.MemberListReport;
import kv.store.schema.MemberRow;

/// One of kvd's own HTTP calls under `/kvd/`, which a member answers from its local state. A client
/// may repeat it, so it must be idempotent.
///
/// @param name the path after `/kvd/`
/// @param rights who may make it while authentication is on
/// @param mutating whether it changes something, so that it must be posted and is audited
/// @param handler answers it
public record LocalCall(String name, Rights rights, boolean mutating, Handler handler) {

    /// Who may make a call.
    public enum Rights { ROOT, USER }

    /// Answers a call, on a virtual thread of its own. It may block.
    @FunctionalInterface
    public interface Handler {
        /// @param request the body, or the parameters of the query as strings
        /// @param user the caller; empty while authentication is off
        /// @return a record of [kv.api.report], or a map
        /// @throws kv.api.KvException to refuse the call
        Object answer(JsonObject request, String user);
    }

    /// Creates a read-only call that only root may make.
    public static LocalCall forRoot(String name, Handler handler) {
        return new LocalCall(name, Rights.ROOT, false, handler);
    }

    /// Creates a read-only call that every user may make. The text of an error belongs in the
    /// answer's field `error`, which only root gets to read.
    public static LocalCall forUsers(String name, Handler handler) {
        return new LocalCall(name, Rights.USER, false, handler);
    }

    /// Creates a mutating call that only root may make. The audit records its request, which must
    /// therefore contain no secrets.
    public static LocalCall change(String name, Handler handler) {
        return new LocalCall(name, Rights.ROOT, true, handler);
    }

    /// Creates the call that lists the members. etcd's `MemberList` needs a token, which nobody
    /// gets without a quorum.
    public static LocalCall members(Supplier<List<MemberRow>> members) {
        return forUsers("members", (request, user) -> new MemberListReport(members.get().stream()
                .map(row -> new MemberListReport.Entry(
                        Long.toHexString(row.id()), row.name(), row.clientUrls())).toList()));
    }
}
