package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.client.file.SnapshotFile;
import kv.client.run.HealthyEndpoint;
import kv.client.run.RunScript;
import kv.daemon.backup.output.ProgressLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `snapshot save`, which saves the data of a running member, as in etcdctl, or of a
/// stopped one. Writes `FILE.part` and renames it when it is complete and synced.
@Command(name = "save", description = "Saves the data of one running member, or with --data-dir"
        + " of a stopped, crashed or damaged one.")
final class SaveCommand implements Callable<Integer> {

    private static final int RECEIVE_BYTES = 64 << 20;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(5);
    /// etcdctl's exit code for a snapshot that could not be saved.
    private static final int INTERRUPTED = 5;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Parameters(arity = "0..*", paramLabel = "FILE")
    private List<String> arguments = List.of();

    @Option(names = "--endpoints", split = ",", paramLabel = "URL", defaultValue = "127.0.0.1:2379",
            description = "the member (default: ${DEFAULT-VALUE})")
    private List<String> endpoints = List.of();

    @Option(names = "--dial-timeout-ms", paramLabel = "MS", defaultValue = "2000",
            description = "timeout for the connection (default: ${DEFAULT-VALUE})")
    private long dialTimeoutMs;

    @Mixin
    private final TlsOptions tls = new TlsOptions();

    @Mixin
    private final LoginOptions login = new LoginOptions();

    @Option(names = "--data-dir", paramLabel = "DIR", description = "read this data directory,"
            + " which no server uses, instead of asking an endpoint")
    private Optional<Path> dataDirectory = Optional.empty();

    @Mixin
    private final StateOptions state = new StateOptions();

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    SaveCommand(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        Path target = Path.of(SnapshotProgram.file(
                arguments, "snapshot save expects one argument <filename>"));
        String version = dataDirectory.isEmpty() ? save(target)
                : new DirectorySnapshot(providers, engine, state, err)
                        .save(dataDirectory.get(), target);
        out.println("Snapshot saved at " + target);
        if (!version.isEmpty()) {
            out.println("Server version " + version);
        }
        return 0;
    }

    /// @return the storage version of the snapshot
    private String save(Path target) throws IOException {
        endpoints = endpoints.stream().filter(url -> !url.isBlank()).toList();
        boolean underRun = RunScript.ofProcess().isActive();
        if (endpoints.isEmpty() || endpoints.size() > 1 && !underRun) {
            throw SnapshotFailure.of(INTERRUPTED, "snapshot must be requested to one selected node,"
                    + " not multiple [" + String.join(" ", endpoints) + "]");
        }
        var options = new ClientOptions(endpoints, Duration.ofMillis(dialTimeoutMs), KEEP_ALIVE,
                KEEP_ALIVE_TIMEOUT, RECEIVE_BYTES, tls.settings());
        try (ClientSession session = providers.client().connect(options)) {
            Map<String, String> token = login.logIn(session.services(), System.getenv());
            Services member = underRun ? healthyMember(session, token) : session.services();
            return SnapshotFile.save(member.find(MaintenanceService.class).orElseThrow(),
                    ClientCall.unlimited().with(token), target,
                    new ProgressLines(err, "saved")::onProgress);
        } catch (SnapshotFile.NotSaved e) {
            // Unlike etcdctl, kvd's releases exit with the general code after a failed write.
            throw e.writeFailed() ? SnapshotFailure.because(e.getMessage())
                    : SnapshotFailure.of(INTERRUPTED, e.getMessage());
        }
    }

    private Services healthyMember(ClientSession session, Map<String, String> token) {
        String endpoint = HealthyEndpoint.among(endpoints, (url, read) -> {
            var reply = new AwaitedReply<RangeResponse>();
            session.servicesOf(url).find(KvService.class).orElseThrow()
                    .range(ClientCall.within(HEALTH_TIMEOUT).with(token), read, reply);
            reply.await();
        });
        err.println("Saving the member at " + endpoint);
        return session.servicesOf(endpoint);
    }
}
