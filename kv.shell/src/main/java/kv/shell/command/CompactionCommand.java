package kv.shell.command;

import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.client.safety.GraveAction;
import kv.shell.command.history.MomentArguments;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `compaction REVISION | now`, which deletes the versions of keys before a revision.
@Command(name = "compaction", aliases = "compact",
        description = "Removes the history of keys before a revision,"
                + " or with 'now' all of it. Current values stay. Cannot be undone.")
final class CompactionCommand implements Callable<Integer> {

    private static final String NOW = "now";

    private final Kvsh kvsh;

    @Parameters(arity = "0..*", paramLabel = "REVISION|now|@TIME")
    private List<String> arguments = List.of();

    @Option(names = "--physical", description = "wait until it is removed from storage")
    private boolean physical;

    @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP)
    private boolean meant;

    CompactionCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (arguments.size() != 1) {
            throw Kvsh.badArguments("compaction command needs 1 argument\n"
                    + "Name a revision, or now for the current one.");
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision(arguments.getFirst()))
                .setPhysical(physical)
                .build();
        kvsh.confirm(meant, GraveAction.COMPACT, request.getRevision());
        kvsh.connection().read(!physical,
                cluster -> cluster.ask(KvService.class, KvService::compact, request));
        kvsh.streams().out().println("compacted revision " + request.getRevision());
        return 0;
    }

    private long revision(String text) {
        if (text.equals(NOW)) {
            return kvsh.connection().<MaintenanceService, StatusResponse>call(
                    MaintenanceService.class, (service, call, reply) -> service.status(
                            call, StatusRequest.getDefaultInstance(), reply))
                    .getHeader().getRevision();
        }
        MomentArguments typed = MomentArguments.of(List.of(text), 0);
        if (typed.names().isEmpty()) {
            return typed.revision(kvsh, 0);
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new CommandFailure(ExitCode.ERROR,
                    "strconv.ParseInt: parsing \"" + text + "\": invalid syntax");
        }
    }
}
