package kv.api.report;

import java.util.List;

/// The limits of one member: the response to `/kvd/limits`, and to the calls that change them.
///
/// @param unsaved why the last change is not in the member's file; null if it is
public record LimitsReport(List<LimitRecord> limits, String unsaved) {
}
