package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Objects;

/// Audit records of one member: the response to `/kvd/audit`.
///
/// @param lost the number of records that the member could not write since its start
/// @param records the newest first
public record AuditReport(Long lost, List<Line> records) {

    /// Requires the count of lost records, without which a reader cannot tell whether records are
    /// missing.
    public AuditReport {
        Objects.requireNonNull(lost);
    }

    /// One line of the audit file. Fields that do not apply are null;
    /// `docs/reference/monitoring.md` describes them.
    public record Line(String time, String member, String user, String address,
            @SerializedName("forwarded_for") String forwardedFor, String call, List<Keys> keys,
            String detail, Long changed, Long revision, String result) {
    }

    /// A key, or a range of keys.
    ///
    /// @param end null for a single key
    public record Keys(String key, String end) {
    }
}
