package kv.daemon.program;

import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.service.Services;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.Port;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.plugin.ProgramPlugins;
import kv.server.port.PortAssembler;
import kv.store.memory.MemberMemory;
import kv.transport.Listener;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.EventLoops;

/// Serves the clients of a program: gRPC and HTTP on one port, as a member does.
///
/// @param plugins the available protocols and transports
/// @param host closes the port's parts when the program ends
/// @param registry registers the metrics of connections and requests
record ClientPort(ProgramPlugins plugins, HostedProgram host, MetricRegistry registry) {

    /// Opens the port.
    ///
    /// @return the URL with the actual port
    /// @throws ProgramRefusal if the address or a certificate cannot be used
    URI serve(ProgramPort port, Services services, List<HttpHandler> pages, EventLoops loops) {
        var assembler = new PortAssembler(
                plugins.catalog(), loops, registry, (_, _, part) -> host.add(part));
        Listener listener = bind(port, assembler);
        ClientMemory memory = MemberMemory.ofProcess().clientMemory();
        plugins.catalog().facilities().offer(registry);
        plugins.catalog().facilities().offer(services, services, memory);
        ProgramPort.WebAccess web = port.web();
        var access = new AccessControl(true, Set.copyOf(web.origins()), Set.copyOf(web.hosts()),
                () -> Stream.concat(
                        Stream.of(port.url().toString()), web.advertisedUrls().stream()),
                () -> false);
        listener.serve(assembler.clientProtocols(port.limits(), () -> new HttpProtocol(
                HttpConfig.standard(access), pages, registry, memory)));
        host.add(listener::stopAccepting); // again, because the host closes the last part first
        return listener.url();
    }

    private Listener bind(ProgramPort port, PortAssembler assembler) {
        URI url = port.url();
        if (!plugins.catalog().hasScheme(String.valueOf(url.getScheme()))) {
            throw new ProgramRefusal(
                    "\"" + url + "\" is not a URL to listen on, such as http://127.0.0.1:23791");
        }
        try {
            return assembler.bind(Port.CLIENT, url, PortCertificates.of(url, port.tls()), false);
        } catch (RefusedStart e) {
            throw new ProgramRefusal(e.getMessage() + ": " + e.reason());
        } catch (BindException e) {
            boolean used = String.valueOf(e.getMessage()).contains("in use");
            throw new ProgramRefusal("listen tcp " + Url.of(url).authority() + ": bind: "
                    + (used ? "address already in use" : e.getMessage()));
        } catch (IOException | IllegalArgumentException e) {
            throw new ProgramRefusal(
                    "listen tcp " + Url.of(url).authority() + ": " + e.getMessage());
        }
    }
}
