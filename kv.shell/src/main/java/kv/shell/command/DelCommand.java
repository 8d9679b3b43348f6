package kv.shell.command;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.client.history.RevisionPeriod;
import kv.client.safety.GraveAction;
import kv.shell.command.history.MomentArguments;
import kv.shell.command.history.RevertCommandLine;
import kv.shell.report.Counted;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `del KEY [RANGE_END]`, which deletes keys. Without `--range`, a range given by two
/// keys is deleted after a pause in which the user can cancel.
/// At a terminal, every range needs a confirmation.
@Command(name = "del", description = "Deletes a key, or all keys from KEY up to, but"
        + " not including, RANGE_END.")
final class DelCommand implements Callable<Integer> {

    private static final int WARNING_SECONDS = 2;
    static final int SAMPLE = 3;

    private final Kvsh kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY [RANGE_END]")
    private List<String> arguments = List.of();

    @Mixin
    private KeyScope scope = new KeyScope();

    @Option(names = "--prev-kv", description = "print the deleted keys")
    private boolean prevKv;

    @Option(names = {"--range", "--yes"},
            description = "delete a range without a pause or a question")
    private boolean rangeIsMeant;

    DelCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        DeleteRangeRequest request = request();
        if (!request.getRangeEnd().isEmpty() && !rangeIsMeant) {
            if (kvsh.streams().source() == Kvsh.Source.TERMINAL) {
                confirm(request);
            } else if (arguments.size() > 1) {
                warn();
            }
        }
        DeleteRangeResponse deleted = kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.deleteRange(call, request, reply));
        kvsh.format().delete(deleted);
        if (deleted.getDeleted() == 0 && request.getRangeEnd().isEmpty() && kvsh.onTerminal()
                && kvsh.formatName().equals("simple")) {
            new KeyHints(kvsh, 0).afterDel(request.getKey());
        }
        if (kvsh.interactive() && !request.getRangeEnd().isEmpty() && deleted.getDeleted() > 0) {
            long revision = deleted.getHeader().getRevision();
            kvsh.err().println("To undo: " + RevertCommandLine.of(
                    kvsh.place(), arguments, scope.flag(), RevisionPeriod.of(revision)));
        }
        return 0;
    }

    /// Builds the request from arguments and flags.
    DeleteRangeRequest request() {
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw Kvsh.badArguments("del command needs one argument as key and an optional argument"
                    + " as range_end");
        }
        MomentArguments.of(arguments, arguments.size()).warnOfRangeEnd(kvsh, arguments);
        KeyScope.Range range = scope.range(kvsh.place().keys(arguments));
        return DeleteRangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setPrevKv(prevKv)
                .build();
    }

    /// Asks the user for a confirmation at a terminal, because a missing letter can delete
    /// everything.
    private void confirm(DeleteRangeRequest request) {
        RangeRequest sample = RangeRequest.newBuilder().setKey(request.getKey())
                .setRangeEnd(request.getRangeEnd()).setKeysOnly(true).setLimit(SAMPLE).build();
        confirm(kvsh, kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.range(call, sample, reply)));
    }

    /// Asks whether to delete the keys of a range, if it has any.
    static void confirm(Kvsh kvsh, RangeResponse found) {
        if (found.getCount() > 0) {
            String keys = Counted.keys(
                    found.getCount(), found.getKvsList().stream().map(KeyValue::getKey).toList());
            ConfirmationPrompt.require(
                    kvsh.input(), GraveAction.DELETE_KEYS.question(keys), "nothing was deleted");
        }
    }

    private void warn() {
        kvsh.streams().err().println("Warning: Keys between \"" + arguments.get(0) + "\" and \""
                + arguments.get(1) + "\" will be deleted. Please interrupt the command within next "
                + WARNING_SECONDS + " seconds to cancel. You can provide `--range` flag to avoid"
                + " the delay.");
        CountDownLatch cancelled = new CountDownLatch(1);
        ClientCall pause = kvsh.connection().open();
        pause.onCancel(cancelled::countDown);
        try {
            if (cancelled.await(WARNING_SECONDS, TimeUnit.SECONDS)) {
                throw new CommandFailure(ExitCode.INTERRUPTED, "nothing was deleted");
            }
        } catch (InterruptedException e) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "nothing was deleted");
        }
    }
}
