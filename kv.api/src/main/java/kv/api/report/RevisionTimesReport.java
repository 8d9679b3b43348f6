package kv.api.report;

import java.util.List;

/// When revisions were made, as far as one member knows: the response to `/kvd/revision-times`. All
/// times are milliseconds since 1970.
///
/// @param now the time of the member's clock
/// @param complete the time up to which the spans are complete: no later revision was made before
///     it
/// @param spans ranges of revisions, each as three numbers: its last revision, and the earliest and
///     the latest time at which its revisions were made. The earliest is 0 if it is unknown
public record RevisionTimesReport(long now, long complete, List<List<Long>> spans) {
}
