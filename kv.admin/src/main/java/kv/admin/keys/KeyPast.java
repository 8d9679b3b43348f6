package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kv.admin.frame.Blob;
import kv.admin.frame.Download;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.Change;
import kv.client.history.KeyHistory;
import kv.client.history.KeyVersions;
import kv.client.history.RevisionPeriod;
import kv.client.history.RevisionTimes;
import kv.client.history.TimeSpan;
import kv.client.history.ValueAtRevision;
import kv.client.keys.KeySpace;

/// Reads values of a key, today's and earlier ones.
///
/// @param masks keys whose values are hidden
record KeyPast(Masks masks) {

    private static final int MAX_PREVIEW_BYTES = 200;
    private static final int MAX_CHANGES = 50;

    /// The value of a key that does not exist.
    private record Missing() {
    }

    /// A change of a key.
    ///
    /// @param revision the revision of the change
    /// @param deleted whether the key was deleted
    /// @param text the beginning of the new value, if it is text
    /// @param base64 the beginning of the new value, if it is not text
    /// @param bytes its size
    /// @param cut whether only the beginning is included
    /// @param title kind and name, if it is an object of Kubernetes
    /// @param earliest it was not made before this time; missing if that is unknown
    /// @param latest it was made by this time; missing if that is unknown
    record Entry(long revision, boolean deleted, Optional<String> text, Optional<String> base64,
            int bytes, boolean cut, Optional<String> title, Optional<String> earliest,
            Optional<String> latest) {
    }

    /// Changes of a key.
    ///
    /// @param changes the newest first
    /// @param omitted whether there are older ones
    /// @param compacted the revision before which changes were removed; 0 if none were
    /// @param created whether the oldest one created the key. It may have existed before
    record History(List<Entry> changes, boolean omitted, long compacted, boolean created) {
    }

    /// The lines that differ between two values.
    record Comparison(List<Part> parts) {
    }

    Object value(Visit visit) {
        return find(visit, visit.values().number("revision", 0))
                .<Object>map(pair -> Value.of(pair, masks)).orElseGet(Missing::new);
    }

    Object reveal(Visit visit) {
        return find(visit, visit.values().number("revision", 0))
                .<Object>map(Value::of).orElseGet(Missing::new);
    }

    static Download download(Visit visit) {
        KeyValue pair = find(visit, visit.values().number("revision", 0))
                .orElseThrow(() -> new Refusal(404, "There is no such key."));
        ByteString value = pair.getValue();
        return new Download("value-" + pair.getModRevision(), value.size(), value::writeTo);
    }

    private static Optional<KeyValue> find(Visit visit, long revision) {
        return ValueAtRevision.read(
                ConsistencyParameter.keys(visit), visit.values().bytes("key"), revision);
    }

    History history(Visit visit) {
        ByteString key = visit.values().bytes("key");
        long last = Math.max(0, visit.values().number("before", 1) - 1);
        if (visit.values().flag("deletions")
                || !visit.values().flag("quick") && !visit.values().has("before")) {
            return withDeletions(visit, key, last);
        }
        KeyVersions versions =
                KeyVersions.read(ConsistencyParameter.keys(visit), key, last, MAX_CHANGES);
        List<Entry> entries = entries(visit, versions.values().stream().map(value -> new Change(
                value.getModRevision(), false, value.getValue(), value.getLease())).toList());
        return new History(entries, versions.end() == KeyVersions.End.LIMIT,
                versions.end() == KeyVersions.End.COMPACTION && !entries.isEmpty()
                        ? entries.getLast().revision() : 0,
                versions.end() == KeyVersions.End.CREATION);
    }

    /// @param last the last revision to list; 0 for the current one
    private History withDeletions(Visit visit, ByteString key, long last) {
        if (last > 0 && KeyVersions.at(KeySpace.of(visit.cluster()), key, last).isEmpty()) {
            return new History(List.of(), false, last + 1, false);
        }
        KeyHistory all = KeyHistory.readPage(
                visit.patientCluster(), key, new RevisionPeriod(0, last), MAX_CHANGES);
        return new History(entries(visit, all.changes().reversed()),
                all.omitted(), all.compacted(), false);
    }

    private List<Entry> entries(Visit visit, List<Change> changes) {
        ByteString key = visit.values().bytes("key");
        RevisionTimes times = times(visit);
        return changes.stream()
                .map(change -> entry(key, change, times.timeOf(change.revision()))).toList();
    }

    /// The values are of use without their times.
    private static RevisionTimes times(Visit visit) {
        try {
            return visit.values().flag("times") ? RevisionTimes.read(visit.members())
                    : RevisionTimes.unknown("not requested");
        } catch (KvException refusal) {
            return RevisionTimes.unknown(refusal.getMessage());
        }
    }

    private Entry entry(ByteString key, Change change, Optional<TimeSpan> time) {
        Blob blob = masks.hide(key)
                ? Blob.hidden(change.value())
                : Blob.of(change.value(), MAX_PREVIEW_BYTES);
        return new Entry(change.revision(), change.deleted(), blob.text(), blob.base64(),
                blob.bytes(), blob.cut(), blob.title(),
                time.flatMap(TimeSpan::earliest).map(Instant::toString),
                time.map(TimeSpan::latest).map(Instant::toString));
    }

    Comparison compare(Visit visit) {
        if (masks.hide(visit.values().bytes("key"))) {
            throw new Refusal(403, "The values of this key are hidden.");
        }
        return new Comparison(Part.compare(content(visit, "from"), content(visit, "to")));
    }

    private static ByteString content(Visit visit, String revision) {
        return find(visit, visit.values().number(revision, 0))
                .map(KeyValue::getValue).orElse(ByteString.EMPTY);
    }
}
