package kv.bench.secure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.service.AuthService;
import kv.api.spi.client.ClientTls;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench secure`, which compares requests, connections and logins with TLS and
/// authentication, and the memory for large responses.
@Command(
        name = "secure",
        description = "Runs kvd and a peer alternately and compares requests, connections and"
                + " logins with TLS and users, and the memory for large responses.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class SecureCommand implements Callable<Integer> {

    private static final int CLIENTS = 100;
    private static final int CONNECTIONS = 10;
    private static final int LOGINS_AT_A_TIME = 10;
    private static final int READERS = 5;
    private static final int LARGE_VALUE = 1 << 20;
    private static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    private static final ClientTls TRUSTING =
            new ClientTls(Optional.empty(), Optional.empty(), Optional.empty(), true);

    @Mixin
    private Contest contest;

    @Option(names = "--warmup", description = "Requests before each measured load.",
            defaultValue = "200000")
    private int warmup;

    @Option(names = "--requests", description = "Requests of each measured load.",
            defaultValue = "100000")
    private int requests;

    @Option(names = "--handshakes", description = "New TLS connections, half of them measured.",
            defaultValue = "4000")
    private int handshakes;

    @Option(names = "--logins", description = "Number of logins.", defaultValue = "200")
    private int logins;

    @Option(names = "--list", description = "Size of the list that five clients read, in MB;"
            + " 0 skips it.", defaultValue = "1000")
    private int listMegabytes;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> {
            secured(turn);
            if (listMegabytes > 0) {
                lists(turn);
            }
        });
    }

    private void secured(Contest.Turn turn) throws IOException, InterruptedException {
        Files.createDirectory(turn.directory());
        List<Path> files = OwnCertificate.files(
                "--cert-file", turn.directory().resolve("tls"), List.of("127.0.0.1"), 1)
                .stream().map(TlsFile::path).toList();
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.secure(files.getFirst(), files.getLast());
            server.start();
            try (Clients clients = Clients.connect(
                    List.of(server.endpoint()), CONNECTIONS, TRUSTING)) {
                Users users = new Users(clients.first(AuthService.class));
                users.enable();
                clients.sign(users.logIn());
                LoadRun.repeat(clients, Operation.PUT, KEYS, CLIENTS, warmup);
                read(turn, Measure.SECURE_PUT_CPU, server, requests,
                        () -> LoadRun.repeat(clients, Operation.PUT, KEYS, CLIENTS, requests));
                LoadRun.repeat(clients, Operation.GET, KEYS, CLIENTS, warmup);
                read(turn, Measure.SECURE_GET_CPU, server, requests,
                        () -> LoadRun.repeat(clients, Operation.GET, KEYS, CLIENTS, requests));
                double rate = read(turn, Measure.LOGIN_CPU, server, logins,
                        () -> users.logIn(logins, LOGINS_AT_A_TIME));
                turn.read(Measure.LOGIN_RATE, rate);
            }
            Handshakes.run(server.endpoint(), handshakes / 2);
            turn.read(Measure.HANDSHAKE_RATE, read(turn, Measure.HANDSHAKE_CPU, server,
                    handshakes / 2, () -> Handshakes.run(server.endpoint(), handshakes / 2)));
            server.stop();
        }
        Contest.wipe(turn.directory());
    }

    /// Sends the requests of one measurement.
    private interface Load {

        void run() throws InterruptedException;
    }

    /// Measures the CPU time of the server for each request.
    ///
    /// @return requests per second
    private static double read(Contest.Turn turn, Measure measure, ServerProcess server,
            int count, Load load) throws InterruptedException {
        double cpu = server.costs().cpuSeconds();
        long startNs = System.nanoTime();
        load.run();
        double seconds = (System.nanoTime() - startNs) / 1e9;
        turn.read(measure, (server.costs().cpuSeconds() - cpu) * 1e6 / count);
        return count / seconds;
    }

    /// Measures the peak memory of the server while clients list all keys. The server is restarted
    /// after the keys were written, so that the peak does not include the writes.
    private void lists(Contest.Turn turn) throws IOException, InterruptedException {
        Files.createDirectory(turn.directory());
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = Clients.connect(server.endpoint(), 1)) {
                LoadRun.fill(clients, new KeySpace(listMegabytes, 64, LARGE_VALUE), READERS);
            }
            server.stop();
            server.start();
            long startNs = System.nanoTime();
            List<Long> bytes = Lists.read(server.endpoint(), READERS);
            turn.read(Measure.LIST_TIME, (System.nanoTime() - startNs) / 1e9);
            turn.read(Measure.LIST_PEAK, server.costs().peakMegabytes());
            long refused = bytes.stream()
                    .filter(size -> size < (long) listMegabytes * LARGE_VALUE).count();
            if (refused > 0) {
                turn.progress().accept("  " + refused + " of " + READERS + " lists were refused");
            }
            server.stop();
        }
        Contest.wipe(turn.directory());
    }
}
