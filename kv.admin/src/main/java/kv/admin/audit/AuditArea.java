package kv.admin.audit;

import java.util.List;
import java.util.Optional;
import kv.admin.cluster.Rights;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.api.spi.console.OwnMember;

/// The page `audit`. Immutable.
///
/// @param own the member that runs the console
public record AuditArea(OwnMember own) {

    /// The newest entries of each kind, the newest first.
    record Entries(List<Entry> entries) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("audit", "Slow and audit",
                Call.read("audit", "Lists slow requests, changes through the console, and warnings,"
                        + " from the log of the member that runs it. Needs the role root.")
                        .returns(Entries.class, this::list),
                ClusterRecords.slow(), ClusterRecords.trail());
    }

    private Entries list(Visit visit) {
        Rights.requireRoot(visit);
        return new Entries(own.log().reversed().stream()
                .map(Entry::of).flatMap(Optional::stream).toList());
    }
}
