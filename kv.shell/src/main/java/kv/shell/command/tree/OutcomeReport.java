package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kv.client.copy.Outcome;
import kv.client.copy.Outcomes;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.leases.LockKeys;
import kv.shell.command.access.Invocation;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ExitCode;
import kv.shell.session.Progress;

/// Prints what happened to the keys of a copy: each key if requested, and the sums at the end.
final class OutcomeReport implements Outcomes, AutoCloseable {

    private static final Set<Outcome> CONFLICTS =
            Set.of(Outcome.KEPT, Outcome.DELETED, Outcome.UNKNOWN);

    private final Invocation kvsh;
    private final String verb;
    private final boolean detailed;
    private final boolean dryRun;
    private final long total;
    private final ListingStream listing;
    private final Progress progress;
    private final KeyOutcomeCounts<Outcome> counts = new KeyOutcomeCounts<>();
    private long done;
    private boolean complete;

    /// @param verb the name of the command
    /// @param total the number of keys
    OutcomeReport(Invocation kvsh, String verb, WriteOptions writes, long total) {
        this.kvsh = kvsh;
        this.verb = verb;
        this.detailed = writes.detailed();
        this.dryRun = writes.options().dryRun();
        this.total = total;
        listing = new ListingStream(kvsh.format(), kvsh.out(),
                detailed ? new String[] {"key", "outcome"} : new String[] {"outcome", "keys"});
        progress = kvsh.progress();
    }

    @Override
    public void add(Outcome outcome, ByteString key) {
        counts.add(outcome);
        done++;
        if (detailed && outcome != Outcome.SAME || listing.simple() && !outcome.isDone()) {
            progress.close();
            listing.add(String.format("%-8s %s", outcome.words(), KeyText.of(key)),
                    key, name(outcome));
            if (!dryRun) {
                // Output that is flushed gets no pager, which would hold the command halfway.
                kvsh.out().flush();
            }
        } else {
            progress.show(verb, done, total);
        }
    }

    private static String name(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }

    /// Prints the sums. Programs get them only if they did not get the keys.
    ///
    /// @param hint what to do about keys that were kept
    /// @return the exit code of the command
    int end(String hint) {
        complete = true;
        progress.close();
        if (listing.simple()) {
            kvsh.out().println(sums());
        } else if (!detailed) {
            for (Outcome outcome : List.of(Outcome.values())) {
                listing.add("", name(outcome), counts.count(outcome));
            }
        }
        if (counts.count(Outcome.EXPIRED) > 0) {
            kvsh.err().println("Keys whose leases have ended were left out"
                    + (verb.equals("import") ? ": --no-leases puts them without one." : "."));
        }
        explain(Outcome.LOCK, "Keys of locks were left out. " + LockKeys.EXPLANATION);
        explain(Outcome.KEPT, hint);
        explain(Outcome.DELETED, "Keys that were deleted since the export stay deleted. An import"
                + " without --update would bring them back.");
        explain(Outcome.UNKNOWN, "A compaction has removed the history since the export, so a"
                + " missing key may have been deleted on purpose. Remove such keys from the file,"
                + " and add the others with an import without --update.");
        return counts.sum(CONFLICTS::contains) == 0 ? 0 : ExitCode.ERROR.number();
    }

    private void explain(Outcome outcome, String text) {
        if (count(outcome) > 0) {
            kvsh.err().println(text);
        }
    }

    long count(Outcome outcome) {
        return counts.count(outcome);
    }

    private String sums() {
        return counts.isEmpty() ? "No keys."
                : counts.text() + (dryRun ? " (dry run, nothing was changed)" : "");
    }

    @Override
    public void close() {
        progress.close();
        if (!complete && !dryRun && done > 0) {
            kvsh.err().println(sums() + ". The same command continues from here.");
        }
        listing.close();
    }
}
