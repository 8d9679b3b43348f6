package kv.daemon.program;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.Metrics;
import kv.api.spi.program.ProgramHost;
import kv.api.spi.program.ProgramLog;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import kv.api.spi.program.RemotePort;
import kv.api.spi.program.ServiceRecord;
import kv.api.spi.transport.TransportProvider;
import kv.member.config.Discovery;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.net.Url;
import kv.server.plugin.ProgramPlugins;
import kv.store.memory.MemoryPlan;
import kv.transport.forward.BlockingConnection;
import kv.transport.netty.EventLoops;
import kv.transport.netty.Transports;
import kv.transport.peer.client.Dialer;
import kv.transport.tls.TlsPort;
import kv.transport.tls.file.TlsFile;

/// The running parts of one program, and its access to the rest of kvd. Any thread may close it at
/// any time, even during the start; a part that is added afterwards is closed immediately.
final class HostedProgram implements ProgramHost, AutoCloseable {

    private static final Log LOG = Log.of(HostedProgram.class);

    private final ProgramPlugins plugins;
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private Metrics metrics;
    private EventLoops loops;
    private boolean closed;

    HostedProgram(ProgramPlugins plugins) {
        this.plugins = plugins;
        add(plugins.catalog());
    }

    @Override
    public ProgramLog log(Class<?> source) {
        return Log.of(source);
    }

    @Override
    public synchronized <T extends AutoCloseable> T add(T part) {
        if (closed) {
            stop(part);
        } else {
            parts.push(part);
        }
        return part;
    }

    @Override
    public List<ServiceRecord> discover(Discovery discovery) {
        return EndpointDiscovery.find(discovery);
    }

    @Override
    public ClientSession connect(ClientOptions options) {
        try {
            return plugins.clients().get().stream().findFirst().orElseThrow(
                    () -> new ProgramRefusal("no plugin connects to a cluster")).connect(options);
        } catch (IllegalArgumentException e) {
            throw new ProgramRefusal(e.getMessage());
        }
    }

    @Override
    public Optional<RemotePort> remote(URI url) {
        URI plain = URI.create(Url.of(url).plainScheme() + ":" + url.getRawSchemeSpecificPart());
        if (!plugins.catalog().hasScheme(plain.getScheme())) {
            return Optional.empty();
        }
        Transports transports = plugins.catalog().byScheme();
        EventLoops open = loops();
        return Optional.of(timeout -> new BlockingConnection(
                new Dialer(open, Math.toIntExact(timeout.toMillis())).over(transports), plain));
    }

    @Override
    public Optional<TransportProvider> transport(String scheme) {
        return plugins.catalog().byScheme().find(scheme).map(TransportProvider.class::cast);
    }

    @Override
    public SSLContext certificates(ClientTls tls) {
        return PortCertificates.of(tls).renewed();
    }

    @Override
    public String commonName(String option, Path certificate) {
        return PortCertificates.commonName(new TlsFile(option, certificate));
    }

    @Override
    public Supplier<SSLEngine> engines(URI url, ProgramPort.Tls tls) {
        TlsPort port = PortCertificates.of(url, tls)
                .orElseThrow(() -> new ProgramRefusal(url + " is not an https URL"));
        return () -> port.context().engine(tls.authorities().isPresent(), List.of("http/1.1"));
    }

    @Override
    public synchronized Metrics metrics() {
        if (metrics == null) {
            metrics = add(plugins.metrics().get().stream().findFirst().orElseThrow(
                    () -> new ProgramRefusal("no plugin serves metrics")).create());
            Logging.bind(metrics.registry());
        }
        return metrics;
    }

    @Override
    public URI serve(ProgramPort port, Services services, List<HttpHandler> pages) {
        return new ClientPort(plugins, this, metrics().registry())
                .serve(port, services, pages, loops());
    }

    private synchronized EventLoops loops() {
        if (loops == null) {
            loops = add(EventLoops.open(MemoryPlan.ofProcess().threadCount()));
        }
        return loops;
    }

    @Override
    public synchronized void close() {
        closed = true;
        while (!parts.isEmpty()) {
            stop(parts.pop());
        }
    }

    private static void stop(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.failure("failed to stop a part of the program", e);
        }
    }
}
