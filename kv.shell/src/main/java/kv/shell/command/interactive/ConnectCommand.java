package kv.shell.command.interactive;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.MaintenanceService;
import kv.shell.command.access.Invocation;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import kv.shell.session.ServerState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The command `connect [URL,...]`, which changes the servers of the shell. Shared flags that are
/// given with it, such as `--user`, stay in effect for later commands.
@Command(name = "connect", description = "Connects the shell to other servers. Flags that all"
        + " commands have, such as --user, stay in effect.")
public final class ConnectCommand implements Callable<Integer> {

    private static final String ENDPOINTS = "endpoints";

    private final Invocation kvsh;
    private final Map<String, String> flags;

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "URL,...")
    private List<String> arguments = List.of();

    /// @param kvsh the shared flags, connection and streams
    /// @param flags values of the shared flags for later commands; this command changes them
    public ConnectCommand(Invocation kvsh, Map<String, String> flags) {
        this.kvsh = kvsh;
        this.flags = flags;
    }

    @Override
    public Integer call() {
        Map<String, String> before = new HashMap<>(flags);
        Map<String, String> given = new HashMap<>();
        SharedFlags.collect(spec.root().commandLine().getParseResult(), given);
        if (arguments != null && !arguments.isEmpty()) {
            given.put(ENDPOINTS, String.join(",", arguments));
        }
        replace(given);
        try {
            applyFlags();
            ServerState state = ServerState.of(kvsh.connection().<MaintenanceService,
                    StatusResponse>call(MaintenanceService.class, (service, call, reply) ->
                            service.status(call, StatusRequest.getDefaultInstance(), reply)));
            kvsh.out().println("Connected to " + endpoints() + ": version " + state.version()
                    + ", " + state.role() + ", revision " + state.revision());
            return 0;
        } catch (KvException | CommandFailure e) {
            flags.clear();
            flags.putAll(before);
            applyFlags();
            throw new CommandFailure(ExitCode.ERROR,
                    e.getMessage() + "\nThe shell stays at " + endpoints() + ".");
        }
    }

    /// Sets flags, and removes earlier ones that would override them.
    private void replace(Map<String, String> given) {
        if (given.containsKey("user")) {
            flags.keySet().removeAll(SharedFlags.SECRETS);
        }
        if (given.containsKey(ENDPOINTS)) {
            flags.remove("discovery-srv");
        }
        flags.putAll(given);
    }

    /// Parses an empty command line, which sets the shared flags to their new defaults.
    private void applyFlags() {
        spec.root().commandLine().parseArgs();
        kvsh.connection();
    }

    private String endpoints() {
        return String.join(", ", kvsh.connection().endpoints());
    }
}
