package kv.admin.history;

import java.time.InstantSource;
import java.util.Optional;
import kv.admin.frame.Visit;
import kv.client.audit.AuditTrail;
import kv.client.audit.PrefixDeletion;
import kv.client.keys.KeySpace;

/// The response of `history/deletion`. All fields are missing if no recent deletion of a prefix can
/// be undone.
///
/// @param sentence says who has deleted what
/// @param prefix the beginning of the deleted keys
/// @param revision the revision of the deletion
record RecentDeletion(Optional<String> sentence, Optional<String> prefix, Optional<Long> revision) {

    static RecentDeletion find(Visit visit) {
        Optional<PrefixDeletion> found = PrefixDeletion.find(
                AuditTrail.latest(visit.members(), AuditTrail.MAX_ENTRIES),
                KeySpace.of(visit.cluster()), InstantSource.system().instant());
        return new RecentDeletion(found.map(PrefixDeletion::sentence),
                found.map(PrefixDeletion::prefix),
                found.map(deletion -> deletion.entry().revision()));
    }
}
