package kv.api.report;

import java.util.List;

/// The request of `/kvd/audit`.
///
/// @param limit the most records to return; null for the default
/// @param revisions selects the calls that have created these revisions; null for all calls
public record AuditQuery(Long limit, List<Long> revisions) {
}
