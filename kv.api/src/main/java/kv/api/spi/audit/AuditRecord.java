package kv.api.spi.audit;

import java.time.Instant;
import java.util.List;

/// One call that a member has served or refused. It never contains a value, a password or a token.
/// Texts that do not apply are empty, and long ones are cut.
///
/// @param time when the call has ended
/// @param member the name of the member
/// @param user the caller; empty without a valid login
/// @param address the caller's host and port; `member` for the member's own changes, and `process`
///     for those of a plugin or of the embedding program
/// @param forwardedFor the caller's header `X-Forwarded-For`, which nobody has verified
/// @param call the method, such as `KV/DeleteRange`
/// @param keys the first keys and ranges that the call changes, or has tried to
/// @param changed the number of keys that the call has changed
/// @param detail what else the request names, such as `user=alice role=reader`
/// @param revision the store's revision after the call, or 0 if unknown. The call has created this
///     revision if `changed` is not 0
/// @param result `ok`, or the error. After a timeout the change may still have been made
public record AuditRecord(Instant time, String member, String user, String address,
        String forwardedFor, String call, List<Keys> keys, long changed, String detail,
        long revision, String result) {

    /// A key or a range. Backslashes are doubled, and bytes that are not printable UTF-8 are
    /// written as `\xNN`.
    ///
    /// @param end the end of a range, as in etcd's requests; empty for a single key
    public record Keys(String key, String end) {
    }
}
