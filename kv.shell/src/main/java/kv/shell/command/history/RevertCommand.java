package kv.shell.command.history;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.LeaseRestorePolicy;
import kv.client.history.RangeRevert;
import kv.client.history.RangeRevert.Effect;
import kv.client.history.RevisionPeriod;
import kv.client.history.ValueAtRevision;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.leases.LeaseReader;
import kv.client.leases.LockKeys;
import kv.client.safety.GraveAction;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.RevertReport.Detail;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `revert KEY @FROM [@TO]`, which returns a key or folder to an earlier state. Keys
/// that other clients change later, or at the same time, stay as they are.
@Command(name = "revert", description = {
    "Returns a key or folder to its state at @FROM, a revision or a time.",
    "With @TO, undoes only the changes up to there: keys that were changed later are named and"
            + " stay as they are. For a folder, the shell shows a preview and asks."},
        footer = {"Examples:", "  revert /app/replicas @12", "  revert /app/ @10m --dry-run",
            "  revert /app/ @70 @71"})
public final class RevertCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY @FROM [@TO]")
    private List<String> arguments = List.of();

    @Mixin
    private KeySelection selection = new KeySelection();

    @Option(names = "--dry-run", description = "only print what would happen to each key")
    private boolean dryRun;

    @Option(names = "--yes", description = "revert a folder without a preview")
    private boolean yes;

    @Option(names = "--permanent",
            description = "restore keys whose lease has ended, without a lease")
    private boolean permanent;

    @Option(names = {"-v", "--verbose"}, description = "print each key")
    private boolean verbose;

    @Option(names = "--max-txn-ops", paramLabel = "COUNT", defaultValue = "128",
            description = "operations per transaction (default: ${DEFAULT-VALUE})")
    private int maxOperations = 128;

    /// @param kvsh the shared flags, connection and streams
    public RevertCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        MomentArguments typed = typed();
        typed.warnOfRangeEnd(kvsh, arguments);
        RevisionPeriod period = typed.period(kvsh);
        if (typed.names().size() > 2 || period.from() == 0 || maxOperations < 1) {
            throw Invocation.badArguments("revert needs a key and a revision: see log KEY");
        }
        KeyRange range = selection.range(kvsh, typed.names(), period);
        LeaseRestorePolicy restoration = new LeaseRestorePolicy(lease -> kvsh.connection().read(
                true, caller -> new LeaseReader(caller).exists(lease)), permanent);
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
            if (range.end().isEmpty() && period.to() == 0 && !dryRun) {
                restore(keys, new Replacement(kvsh.connection(), range.start()), period.from(),
                        restoration);
                return 0;
            }
            var revert = new RangeRevert(keys, keys, range, period, restoration, maxOperations);
            String again = RevertCommandLine.of(kvsh.place(), typed.names(),
                    selection.flag() + (permanent ? " --permanent" : ""), revert.period());
            if (!dryRun && !yes && (kvsh.interactive() || period.to() == 0)) {
                confirm(revert, again);
            }
            return run(revert, again);
        } catch (KvException failure) {
            throw failure.status() != StatusCode.CANCELED ? failure
                    : new CommandFailure(ExitCode.INTERRUPTED, failure.getMessage());
        }
    }

    /// After one key, the `@` of the revision may be missing.
    private MomentArguments typed() {
        List<String> words = new ArrayList<>(arguments);
        if (words.size() == 2 && words.getLast().matches("[0-9]+")) {
            words.add("@" + words.removeLast());
        }
        return MomentArguments.of(words, 1);
    }

    private void restore(KeySpace keys, Replacement key, long revision,
            LeaseRestorePolicy restoration) {
        RangeResponse now = key.read(0);
        KeyValue earlier = ValueAtRevision.read(keys, key.key(), revision).orElseThrow(
                () -> failure("the key did not exist at revision " + revision
                        + "; the name of a folder ends with /"));
        KeyValue current =
                now.getKvsList().stream().findFirst().orElse(KeyValue.getDefaultInstance());
        if (LeaseRestorePolicy.isLock(earlier, current)) {
            throw failure(KeyText.of(key.key()) + " was not reverted. " + LockKeys.EXPLANATION);
        }
        PutRequest put = restoration.put(earlier, current).orElseThrow(() -> failure(
                "the lease of the key has ended: --permanent restores it without one"));
        TxnResponse answer = key.put(put, now);
        if (!answer.getSucceeded()) {
            throw failure("the key was changed at the same time; its new value stays");
        }
        kvsh.format().put(answer.getResponses(0).getResponsePut());
    }

    /// Shows a preview and asks. Where nobody can be asked, deleted keys return, but current values
    /// are not replaced: they may be newer than the user thinks.
    private void confirm(RangeRevert revert, String again) {
        RevertReport preview = new RevertReport(kvsh, Detail.SAMPLE, true);
        try (preview) {
            revert.preview(preview);
        }
        if (preview.writeCount() == (kvsh.interactive() ? 0 : preview.count(Effect.RESTORED))) {
            return;
        }
        preview.sample().forEach(kvsh.err()::println);
        kvsh.err().println(preview.summary() + " (preview; --dry-run lists all)");
        if (!kvsh.interactive()) {
            throw failure("nothing was changed, because current values would be lost. To go on: "
                    + again);
        }
        kvsh.confirm(false, GraveAction.REVERT_KEYS, Counted.keys(preview.writeCount()),
                revert.period().from());
    }

    private int run(RangeRevert revert, String again) {
        RevertReport report =
                new RevertReport(kvsh, dryRun || verbose ? Detail.ALL : Detail.LEFT_OUT, dryRun);
        try (report) {
            if (dryRun) {
                revert.rehearse(report);
            } else {
                revert.run(report);
            }
        } catch (RuntimeException interruption) {
            if (!dryRun && report.writeCount() > 0) {
                kvsh.err().println(report.summary() + ". To continue: " + again);
            }
            throw interruption;
        }
        if (kvsh.format().name().equals("simple")) {
            kvsh.out().println(
                    report.summary() + (dryRun ? " (dry run, nothing was changed)" : ""));
        }
        if (report.count(Effect.EXPIRED) > 0) {
            kvsh.err().println("Keys whose lease has ended stay deleted: --permanent restores them"
                    + " without a lease.");
        }
        if (report.count(Effect.LOCK) > 0) {
            kvsh.err().println("Keys of locks stay as they are. " + LockKeys.EXPLANATION);
        }
        if (report.count(Effect.CONFLICT) == 0) {
            return 0;
        }
        kvsh.err().println("Keys that were changed after revision " + revert.period().to()
                + " stay as they are: log KEY shows their changes.");
        return ExitCode.ERROR.number();
    }

    private static CommandFailure failure(String text) {
        return new CommandFailure(ExitCode.ERROR, text);
    }
}
