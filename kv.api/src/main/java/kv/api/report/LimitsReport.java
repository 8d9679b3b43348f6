package kv.api.report;

import java.util.List;

/// The limits of one member: the response to `/kvd/limits`, and to the calls that change them.
///
/// @param unsaved why the last change could not be saved to the member's file; null if it was saved
public record LimitsReport(List<LimitRecord> limits, String unsaved) {
}
