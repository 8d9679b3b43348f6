package kv.server.trust;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import kv.api.events.EventKind;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.LostRevocations;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.local.LocalCall;
import kv.server.flags.ConfigSource;
import kv.transport.tls.file.RevokedCertificates;

/// Serves the calls and metrics on whom a member admits, and passes each new revocation list to
/// the [RevocationHistory]. Any thread. This object's lock guards the history; reports and metrics
/// do not take the lock, so they never wait for the data directory.
public final class TrustMonitor implements AutoCloseable {

    private static final List<String> PORTS_WITH_LISTS =
            List.of(TrustReport.CLIENT, TrustReport.PEER);
    /// 48 bits, which the value of a metric holds exactly.
    private static final int METRIC_DIGITS = 12;
    /// More than a start accepts.
    private static final int MAX_CONFIG_BYTES = 2 << 20;

    private final Optional<ConfigSource> configFile;
    private final List<PortTrust> ports;
    private final RevocationHistory history;
    private volatile boolean closed;

    /// @param ports the client and peer ports, if they have TLS
    /// @param events records an event with its detail
    public TrustMonitor(RevocationHistory history, Optional<ConfigSource> configFile,
            List<PortTrust> ports, BiConsumer<EventKind, String> events) {
        this.configFile = configFile;
        this.ports = new CopyOnWriteArrayList<>(ports);
        this.history = history;
        history.reportTo(events);
    }

    /// Compares the lists with those of earlier runs, and begins to follow their changes.
    public void start(MetricRegistry metrics) {
        for (PortTrust port : ports) {
            port.context().setRevocationListener(() -> checkList(port.name()));
            metrics.gauge("kvd_tls_trust_digest", "A digest of the CAs and the revoked certificates"
                    + " of a port, for comparing members; 0 if the port requires no certificate.",
                    Map.of("port", port.name()), () -> digestAsNumber(port.report()));
        }
        for (String port : PORTS_WITH_LISTS) {
            checkList(port);
            metrics.gauge("kvd_tls_lost_revocations", "The certificates that the revocation list"
                    + " of a port has named before, and names no more.",
                    Map.of("port", port), () -> lostCount(port));
        }
    }

    /// Adds the console's port, which opens after the others and shares the client port's history.
    public void addConsole(PortTrust console) {
        console.context().refuseAlso(() -> history.revoked(TrustReport.CLIENT));
        ports.add(console);
    }

    /// The calls under `/kvd/`. Only root may make them.
    public List<LocalCall> calls() {
        return List.of(
                LocalCall.forRoot(TrustReport.CALL, (request, user) -> report(history.losses())),
                LocalCall.change(TrustReport.ACCEPT_CALL, (request, user) -> report(accept())));
    }

    private synchronized void checkList(String name) {
        if (closed) {
            return;
        }
        for (PortTrust port : ports) {
            if (port.name().equals(name)) {
                history.onList(name, port.revocationFile(), port.context().revoked());
                return;
            }
        }
        history.onList(name, "", RevokedCertificates.NONE);
    }

    private synchronized List<LostRevocations> accept() {
        return history.acceptLosses();
    }

    private static long digestAsNumber(TrustReport.Port port) {
        if (!port.requiresCertificate()) {
            return 0;
        }
        return Long.parseLong(port.admissionDigest().substring(0, METRIC_DIGITS), 16);
    }

    private int lostCount(String port) {
        return history.losses().stream().filter(loss -> loss.port().equals(port))
                .mapToInt(loss -> loss.lost().count()).sum();
    }

    private TrustReport report(List<LostRevocations> losses) {
        return new TrustReport(ports.stream().map(PortTrust::report).toList(),
                configFile.map(TrustMonitor::describe).orElse(TrustReport.ConfigFile.NONE), losses);
    }

    private static TrustReport.ConfigFile describe(ConfigSource file) {
        return new TrustReport.ConfigFile(
                file.path().toAbsolutePath().toString(), file.digest(), digestOnDisk(file.path()));
    }

    private static String digestOnDisk(Path path) {
        if (!Files.isRegularFile(path)) { // a second read of a pipe would block
            return "";
        }
        try (InputStream file = Files.newInputStream(path)) {
            return TrustReport.digest(file.readNBytes(MAX_CONFIG_BYTES));
        } catch (IOException unreadable) {
            return "";
        }
    }

    /// Ignores later lists, because the member is about to release its data directory.
    @Override
    public void close() {
        closed = true;
    }
}
