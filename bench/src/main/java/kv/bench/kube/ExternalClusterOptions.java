package kv.bench.kube;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.client.ClientTls;
import kv.bench.process.ProcessCosts;
import picocli.CommandLine.Option;

/// The command-line options for connecting to a cluster that the benchmark has not started.
public final class ExternalClusterOptions {

    @Option(names = "--endpoints", description = "Client addresses of the members.", split = ",",
            required = true)
    private List<String> endpoints;

    @Option(names = "--cacert", description = "Certificate of the authority.")
    private Optional<Path> authority = Optional.empty();

    @Option(names = "--cert", description = "Certificate of the client.")
    private Optional<Path> certificate = Optional.empty();

    @Option(names = "--key", description = "Key of the client.")
    private Optional<Path> key = Optional.empty();

    @Option(names = "--pids", description = "Process ids of the members, for their costs.",
            split = ",")
    private List<Long> pids = List.of();

    public List<String> endpoints() {
        return endpoints;
    }

    public ClientTls tls() {
        return new ClientTls(certificate, key, authority, false);
    }

    /// The resource counters of the members' processes; empty without `--pids`.
    public List<ProcessCosts> costs() {
        return pids.stream().map(ProcessCosts::new).toList();
    }
}
