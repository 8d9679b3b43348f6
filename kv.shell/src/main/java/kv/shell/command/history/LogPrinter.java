package kv.shell.command.history;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.client.audit.AuditEntry;
import kv.client.audit.AuditTrail;
import kv.client.history.Change;
import kv.client.history.FolderHistory;
import kv.client.history.FolderHistory.Step;
import kv.client.history.KeyHistory;
import kv.client.history.RevisionTimes;
import kv.client.history.TimeSpan;
import kv.client.values.KubernetesView;
import kv.client.values.ValueForms;
import kv.shell.command.access.Invocation;
import kv.shell.render.GoText;
import kv.shell.render.Listing;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.session.CommandFailure;

/// Prints a history, the newest change first, with the time and the author of each change where
/// they are known.
final class LogPrinter {

    /// Maximum length of a value, so that it fits on a line of 80 columns after the revision.
    private static final int VALUE_WIDTH = 60;
    private static final int MAX_FIELDS = 3;

    private final Invocation kvsh;

    /// The output for one revision.
    ///
    /// @param text the revision's changes, for people
    /// @param cells the revision's changes, for programs
    /// @param fields the changed fields of a Kubernetes object; otherwise empty
    private record Row(long revision, String text, List<Object> cells, String fields) {
    }

    LogPrinter(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    void print(KeyHistory history) {
        List<Row> rows = new ArrayList<>();
        Optional<KubernetesView> before = Optional.empty();
        for (Change change : history.changes()) {
            Optional<KubernetesView> after =
                    isSimple() ? KubernetesView.of(change.value()) : Optional.empty();
            rows.add(row(change, before.isPresent() && after.isPresent()
                    ? after.get().changesSince(before.get()) : List.of()));
            before = after;
        }
        print(List.of("type", "value", "lease"), rows.reversed());
        printEnd(history.omitted(), history.compacted());
    }

    void print(FolderHistory history) {
        print(List.of("created", "changed", "deleted", "first_key"),
                history.steps().reversed().stream().map(LogPrinter::row).toList());
        printEnd(history.hasOlderSteps(), history.compactRevision());
    }

    private static Row row(Change change, List<String> fields) {
        String named = fields.stream().limit(MAX_FIELDS).map(ByteString::copyFromUtf8)
                .map(KeyText::of).collect(Collectors.joining(", "));
        int others = fields.size() - MAX_FIELDS;
        return new Row(change.revision(),
                change.deleted() ? "(deleted)" : shortened(change.value()),
                List.of(change.deleted() ? "DELETE" : "PUT", change.value(),
                        change.lease() == 0 ? "" : Long.toHexString(change.lease())),
                named + (others > 0 ? " and " + others + " more" : ""));
    }

    /// Ends with a space also after the long revisions of a restored or recovered cluster.
    static String column(long revision) {
        return String.format("%-9d ", revision);
    }

    private static String shortened(ByteString value) {
        String text = GoText.quoted(
                ValueForms.kubernetesTitle(value).map(ByteString::copyFromUtf8).orElse(value));
        return text.length() <= VALUE_WIDTH ? text
                : text.substring(0, VALUE_WIDTH) + "... (" + value.size() + " bytes)";
    }

    private static Row row(Step step) {
        String verb = step.keyCount() == step.createdCount() ? "created"
                : step.keyCount() == step.deletedCount() ? "deleted" : "changed";
        String keys = step.keyCount() == 1 ? "" : Counted.keys(step.keyCount())
                + (step.deletedCount() > 0 && step.deletedCount() < step.keyCount()
                        ? " (" + step.deletedCount() + " deleted)" : "") + ", first ";
        return new Row(step.revision(), verb + " " + keys + KeyText.of(step.firstKey()),
                List.of(step.createdCount(), step.changedCount(), step.deletedCount(),
                        step.firstKey()), "");
    }

    private void print(List<String> columns, List<Row> rows) {
        // Reads authors and times in parallel, so that a hung member is waited for only once.
        var asked = CompletableFuture.supplyAsync(() -> authors(rows), Thread::startVirtualThread);
        RevisionTimes times = rows.isEmpty()
                ? RevisionTimes.unknown("") : MomentArguments.times(kvsh);
        AuditTrail authors = asked.join();
        if (!isSimple()) {
            kvsh.format().list(new Listing(Stream.of(List.of("revision"), columns,
                    List.of("time", "earliest_time", "user", "address")).flatMap(List::stream)
                    .toList(), rows.stream().map(row -> cells(row, times, authors)).toList()));
            return;
        }
        int width = rows.stream().mapToInt(row -> row.text().length())
                .filter(length -> length <= VALUE_WIDTH).max().orElse(1);
        for (Row row : rows) {
            kvsh.out().println(String.format("%s%-" + width + "s  %s  %s", column(row.revision()),
                    row.text(), time(row, times, authors)
                            .map(time -> time.inWords(ZoneId.systemDefault())).orElse(""),
                    authors.at(row.revision()).map(LogPrinter::author).orElse(""))
                    .stripTrailing() + (row.fields().isEmpty() ? "" : "  " + row.fields()));
        }
        times.unknown().filter(_ -> !rows.isEmpty()).ifPresentOrElse(
                reason -> kvsh.err().println("The times are unknown: " + reason + "."),
                () -> authors.missingAnswers().forEach(member -> kvsh.err().println(
                        "The authors at " + member.member() + " are unknown: " + member.reason()
                                + ".")));
    }

    /// Reads the audit records of the revisions. Only root may; other users get their history
    /// without authors.
    private AuditTrail authors(List<Row> rows) {
        var none = new AuditTrail(List.of(), 0, 0, List.of());
        try {
            return rows.isEmpty() ? none : kvsh.connection().atMembers(calls ->
                    AuditTrail.ofRevisions(calls, rows.stream().map(Row::revision).toList()));
        } catch (KvException | CommandFailure refusal) {
            return none;
        }
    }

    private static String author(AuditEntry entry) {
        return entry.call().equals("Lease/Expire") ? "its lease has expired"
                : entry.who().replaceAll("\\p{Cc}", "?");
    }

    private static Optional<TimeSpan> time(Row row, RevisionTimes times, AuditTrail authors) {
        return times.timeOf(row.revision()).or(() -> authors.at(row.revision())
                .map(entry -> new TimeSpan(Optional.of(entry.time()), entry.time())));
    }

    private static List<Object> cells(Row row, RevisionTimes times, AuditTrail authors) {
        Optional<TimeSpan> time = time(row, times, authors);
        Optional<AuditEntry> author = authors.at(row.revision());
        List<Object> cells = new ArrayList<>(List.of(row.revision()));
        cells.addAll(row.cells());
        cells.add(time.map(TimeSpan::latest).map(Instant::toString).orElse(""));
        cells.add(time.flatMap(TimeSpan::earliest).map(Instant::toString).orElse(""));
        cells.add(author.map(AuditEntry::user).orElse(""));
        cells.add(author.map(AuditEntry::address).orElse(""));
        return cells;
    }

    private void printEnd(boolean omitted, long compacted) {
        if (isSimple() && omitted) {
            kvsh.out().println("... and older ones: --limit shows more");
        } else if (isSimple() && compacted > 0) {
            kvsh.out().println(
                    "Changes before revision " + compacted + " were removed by a compaction.");
        }
    }

    private boolean isSimple() {
        return kvsh.format().name().equals("simple");
    }
}
