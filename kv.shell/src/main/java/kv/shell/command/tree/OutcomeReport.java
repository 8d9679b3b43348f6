package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import kv.client.copy.Outcome;
import kv.client.copy.Outcomes;
import kv.client.keys.KeyOutcomeCounts;
import kv.shell.command.access.Invocation;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ExitCode;
import kv.shell.session.Progress;

/// Prints what happened to the keys of a copy: each key if requested, and the sums at the end.
final class OutcomeReport implements Outcomes, AutoCloseable {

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
    /// @param total the number of keys; 0 if it is unknown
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
        if (detailed && outcome != Outcome.SAME || listing.simple() && isLeftOut(outcome)) {
            progress.close();
            listing.add(String.format("%-8s %s", outcome.words(), KeyText.of(key)),
                    key, name(outcome));
            if (!dryRun) {
                // Output that is flushed gets no pager, which would hold the command halfway.
                kvsh.out().flush();
            }
        } else if (total > 0) {
            progress.show(verb, done, total);
        } else {
            progress.show(() -> verb + " " + done + " keys");
        }
    }

    private static boolean isLeftOut(Outcome outcome) {
        return outcome == Outcome.KEPT || outcome == Outcome.EXPIRED;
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
        if (counts.count(Outcome.KEPT) == 0) {
            return 0;
        }
        kvsh.err().println(hint);
        return ExitCode.ERROR.number();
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
