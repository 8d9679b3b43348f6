package kv.client.audit;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kv.api.report.AuditReport;

/// One record of a member's audit file. Texts that do not apply are empty.
///
/// @param member the member that has served the call
/// @param user empty without a login
/// @param address the caller's host and port; `member` for the member's own changes, and `process`
///     for those of a plugin or of the embedding program
/// @param forwardedFor the client for whom the caller says that it acts, as the console does
/// @param call such as `KV/DeleteRange`
/// @param keys the first keys and ranges that the call names, such as `/app/a`, `/app/*` or
///     `a .. f`
/// @param keyCount how many keys were changed
/// @param detail what else the request names, such as `user=alice`
/// @param revision the revision after the call; 0 if it is unknown
/// @param result `ok`, or the error
public record AuditEntry(Instant time, String member, String user, String address,
        String forwardedFor, String call, List<String> keys, long keyCount, String detail,
        long revision, String result) {

    static AuditEntry of(AuditReport.Line line, String member) {
        return new AuditEntry(Instant.parse(line.time()), member, text(line.user()),
                text(line.address()), text(line.forwardedFor()), text(line.call()),
                Stream.ofNullable(line.keys()).flatMap(List::stream).map(AuditEntry::keys).toList(),
                Objects.requireNonNullElse(line.changed(), 0L), text(line.detail()),
                Objects.requireNonNullElse(line.revision(), 0L), text(line.result()));
    }

    private static String keys(AuditReport.Keys range) {
        String key = text(range.key());
        String end = text(range.end());
        int last = key.length() - 1;
        if (end.equals("\\x00")) {
            return key.equals(end) ? "*" : key + " ..";
        }
        if (last >= 0 && end.equals(key.substring(0, last) + (char) (key.charAt(last) + 1))) {
            return key + "*";
        }
        return end.isEmpty() ? key : key + " .. " + end;
    }

    private static String text(String field) {
        return Objects.requireNonNullElse(field, "");
    }

    /// Who has made the call, such as `alice from 10.0.0.7:41022`.
    public String who() {
        if (address.equals("member")) {
            return "member " + member;
        }
        String place = forwardedFor.isEmpty() ? address : address + " for " + forwardedFor;
        return user.isEmpty() ? place : user + " from " + place;
    }
}
