package kv.shell.command.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import kv.client.history.RangeRevert.Effect;
import kv.client.history.RangeRevert.KeyResult;
import kv.client.keys.KeyOutcomeCounts;
import kv.shell.command.access.Invocation;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.Progress;

/// Counts what a revert does or would do, and prints it.
final class RevertReport implements Consumer<KeyResult>, AutoCloseable {

    private static final int SAMPLE_KEY_COUNT = 5;

    private final Runnable afterPrint;
    private final Detail detail;
    private final ListingStream listing;
    private final Progress progress;
    private final KeyOutcomeCounts<Effect> counts = new KeyOutcomeCounts<>();
    private final List<String> sample = new ArrayList<>();
    private long keyCount;

    /// Which keys are printed.
    enum Detail {
        /// No keys are printed; the first keys of each effect are kept for [RevertReport#sample()].
        SAMPLE,
        /// Only the keys that cannot be reverted are printed. Formats for programs get all keys.
        LEFT_OUT,
        ALL
    }

    /// @param dryRun whether nothing is changed
    RevertReport(Invocation kvsh, Detail detail, boolean dryRun) {
        // Output that is flushed gets no pager, which would hold a revert halfway.
        afterPrint = dryRun ? () -> { } : kvsh.out()::flush;
        this.detail = detail;
        listing = new ListingStream(kvsh.format(), kvsh.out(), "key", "outcome", "mod_revision");
        progress = kvsh.progress();
    }

    @Override
    public void accept(KeyResult outcome) {
        Effect effect = outcome.effect();
        long number = counts.add(effect);
        keyCount++;
        if (detail == Detail.SAMPLE) {
            if (number <= SAMPLE_KEY_COUNT && effect != Effect.SAME) {
                sample.add(line(outcome));
            }
        } else if (detail == Detail.ALL || !listing.simple()
                || !effect.writes() && effect != Effect.SAME) {
            progress.close();
            listing.add(line(outcome), outcome.key(), effect.name().toLowerCase(Locale.ROOT),
                    outcome.now().getModRevision());
            afterPrint.run();
        }
        progress.show(() -> "revert: " + keyCount + " keys");
    }

    private static String line(KeyResult outcome) {
        return String.format("%-14s %s", outcome.effect().words(), KeyText.of(outcome.key()));
    }

    long count(Effect effect) {
        return counts.count(effect);
    }

    /// The number of keys that are written.
    long writeCount() {
        return counts.sum(Effect::writes);
    }

    /// A line for each of the first keys.
    List<String> sample() {
        return sample;
    }

    String summary() {
        return counts.isEmpty() ? "No key differs" : counts.text();
    }

    @Override
    public void close() {
        progress.close();
        if (detail != Detail.SAMPLE) {
            listing.close();
        }
    }
}
