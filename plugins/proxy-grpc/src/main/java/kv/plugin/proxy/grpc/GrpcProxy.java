package kv.plugin.proxy.grpc;

import com.google.protobuf.ByteString;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.program.ProgramFlags;
import kv.api.spi.program.ProgramHost;
import kv.api.spi.program.ProgramLog;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import kv.api.spi.program.ServiceRecord;
import kv.api.spi.protocol.ProtocolLimits;
import kv.net.Url;
import kv.net.dns.SystemResolver;
import kv.plugin.proxy.grpc.cluster.ProxyCluster;
import kv.plugin.proxy.grpc.cluster.Registration;
import kv.plugin.proxy.grpc.keys.CachedKv;
import kv.plugin.proxy.grpc.keys.Namespace;
import kv.plugin.proxy.grpc.keys.NamespacedKv;
import kv.plugin.proxy.grpc.keys.RangeCache;
import kv.plugin.proxy.grpc.lease.ProxiedLease;
import kv.plugin.proxy.grpc.lease.SharedRenewals;
import kv.plugin.proxy.grpc.member.Forwarding;
import kv.plugin.proxy.grpc.member.Members;
import kv.plugin.proxy.grpc.page.HealthPages;
import kv.plugin.proxy.grpc.page.MetricsPages;
import kv.plugin.proxy.grpc.watch.SharedWatch;

/// Creates the parts of a proxy from its flags and starts them. Confined to the main thread.
final class GrpcProxy {

    private static final Duration DIAL_LIMIT = Duration.ofSeconds(5);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);
    private static final Duration NEVER = Duration.ofDays(365);
    private static final long CHECK_MS = 1_000;

    private final ProgramFlags flags;
    private final ProgramHost host;
    private final ProgramLog log;
    /// By endpoint. Other threads use it too.
    private final Map<String, ClientSession> sessions = new ConcurrentHashMap<>();
    private final ProxyThread thread = new ProxyThread();

    GrpcProxy(ProgramFlags flags, ProgramHost host) {
        this.flags = flags;
        this.host = host;
        this.log = host.log(GrpcProxy.class);
    }

    void start() {
        ProxyFlags.ignored(flags).forEach(flag -> log.warn("the flag has no effect", "flag", flag));
        ClientTls certificates = toMembers();
        host.add(thread);
        Members members = members(certificates);
        Services basic = new Forwarding(members).services();
        Services services = services(basic, members);
        List<HttpHandler> pages = new ArrayList<>(new HealthPages(
                basic.find(KvService.class).orElseThrow(),
                services.find(WatchService.class).orElseThrow()).handlers());
        pages.addAll(new MetricsPages(path -> page(members.next().endpoint(), path),
                host.metrics().handler()).handlers());
        URI url = host.serve(port(listenUrl()), services, pages);
        if (!flags.text("metrics-addr").isEmpty()) {
            URI metrics = host.serve(
                    port(Url.parse(flags.text("metrics-addr")).toUri()), Services.none(), pages);
            log.info("gRPC proxy listening for metrics", "address", metrics);
        }
        register(services);
        log.info("started gRPC proxy", "address", Url.of(url).authority());
    }

    private ClientTls toMembers() {
        Optional<Path> certificate = file("cert");
        certificate.ifPresent(this::requireNoUser);
        return new ClientTls(certificate, file("key"), file("cacert"),
                flags.isOn("insecure-skip-tls-verify"));
    }

    /// Members would give the permissions of the user in the proxy's certificate to all its clients
    /// that send no token.
    private void requireNoUser(Path certificate) {
        String user = host.commonName("--cert", certificate);
        if (!user.isEmpty()) {
            throw new ProgramRefusal(
                    "cert has non empty Common Name (" + user + "): " + certificate);
        }
    }

    private Optional<Path> file(String flag) {
        return Optional.of(flags.text(flag)).filter(name -> !name.isEmpty()).map(Path::of);
    }

    private Members members(ClientTls certificates) {
        List<String> endpoints = endpoints();
        if (endpoints.isEmpty()) {
            throw new ProgramRefusal("etcdclient: no available endpoints");
        }
        Duration ping = flags.duration("dial-keepalive-time");
        var members = new Members(endpoint -> connect(new ClientOptions(
                List.of(endpoint), DIAL_LIMIT, ping.isZero() ? NEVER : ping,
                flags.duration("dial-keepalive-timeout"),
                (int) Math.min(Integer.MAX_VALUE, flags.number("max-recv-bytes")),
                certificates)).services(), endpoints, host.log(Members.class));
        thread.scheduleWithFixedDelay(members::check, 0, CHECK_MS, TimeUnit.MILLISECONDS);
        long syncMs = flags.duration("endpoints-auto-sync-interval").toMillis();
        if (syncMs > 0) {
            ClientSession first = sessions.get(endpoints.getFirst());
            thread.scheduleWithFixedDelay(
                    () -> synchronize(members, first), syncMs, syncMs, TimeUnit.MILLISECONDS);
        }
        return members;
    }

    private ClientSession connect(ClientOptions options) {
        return sessions.computeIfAbsent(
                options.endpoints().getFirst(), _ -> host.add(host.connect(options)));
    }

    private String page(String endpoint, String path) {
        return sessions.get(endpoint).page(endpoint, path);
    }

    private List<String> endpoints() {
        List<String> discovered = flags.text("discovery-srv").isEmpty() ? List.of()
                : host.discover(new ProgramHost.Discovery(flags.text("discovery-srv"),
                        flags.text("discovery-srv-name"), flags.isOn("insecure-discovery"),
                        file("cacert"))).stream().map(ServiceRecord::url).toList();
        return discovered.isEmpty() ? flags.words("endpoints") : discovered;
    }

    /// Replaces the configured endpoints by the client URLs of the current members.
    ///
    /// @param first the session of the first configured endpoint, which decides about TLS
    private void synchronize(Members members, ClientSession first) {
        members.next().service(ClusterService.class).memberList(ClientCall.within(CALL_LIMIT),
                MemberListRequest.getDefaultInstance(), new Reply<>() {
                    @Override
                    public void complete(MemberListResponse list) {
                        members.follow(list, first::takesLogin);
                    }

                    @Override
                    public void fail(KvException refusal) {
                        log.warn("cannot update the endpoints", "error", refusal);
                    }
                });
    }

    private Services services(Services basic, Members members) {
        MetricRegistry metrics = host.metrics().registry();
        var namespace = new Namespace(ByteString.copyFromUtf8(flags.text("namespace")));
        KvService all = basic.find(KvService.class).orElseThrow();
        KvService keys = namespace.isEmpty() ? all : new NamespacedKv(all, namespace);
        return basic
                .with(KvService.class,
                        new CachedKv(keys, new RangeCache(ProxyClock::nanoTime, metrics)))
                .with(WatchService.class, new SharedWatch(thread, members, namespace, metrics))
                .with(LeaseService.class, new ProxiedLease(
                        basic.find(LeaseService.class).orElseThrow(),
                        new SharedRenewals(thread, members), namespace))
                .with(ClusterService.class, new ProxyCluster(
                        basic.find(ClusterService.class).orElseThrow(), keys,
                        SystemResolver.localHostName(), flags.text("advertise-client-url"),
                        flags.text("resolver-prefix")));
    }

    private void register(Services services) {
        String prefix = flags.text("resolver-prefix");
        if (!prefix.isEmpty()) {
            host.add(new Registration(thread, services, new Registration.Entry(prefix,
                    SystemResolver.localHostName(), flags.text("advertise-client-url"),
                    flags.number("resolver-ttl")), host.log(Registration.class))).start();
        }
    }

    private URI listenUrl() {
        String address = flags.text("listen-addr");
        if (!address.contains(":")) {
            throw new ProgramRefusal(
                    "listen tcp: address " + address + ": missing port in address");
        }
        boolean secure = flags.isOn("auto-tls") || file("cert-file").isPresent()
                || file("key-file").isPresent() || file("trusted-ca-file").isPresent();
        try {
            Url url = Url.parse(address.contains("://") ? address
                    : (secure ? "https://" : "http://") + address);
            if (secure && !url.secure()) {
                throw new IllegalArgumentException("certificates are set, but the scheme has no"
                        + " TLS; use https, unixs, or a scheme that ends in +tls");
            }
            return url.toUri();
        } catch (IllegalArgumentException e) {
            throw new ProgramRefusal("listen tcp: address " + address + ": " + e.getMessage());
        }
    }

    private ProgramPort port(URI url) {
        var tls = new ProgramPort.Tls(file("cert-file"), file("key-file"), file("trusted-ca-file"),
                file("client-crl-file"), flags.isOn("auto-tls")
                        ? Optional.of(Path.of(flags.text("data-dir"), "fixtures", "proxy"))
                        : Optional.empty(),
                (int) flags.number("self-signed-cert-validity"),
                flags.words("listen-cipher-suites"), flags.text("tls-min-version"),
                flags.text("tls-max-version"));
        String advertised = flags.text("advertise-client-url");
        var web = new ProgramPort.WebAccess(flags.words("cors"), flags.words("host-whitelist"),
                List.of(advertised.contains("://") ? advertised : "http://" + advertised));
        return new ProgramPort(url, tls, new ProtocolLimits(
                (int) Math.min(Integer.MAX_VALUE / 2, flags.number("max-send-bytes")),
                flags.number("max-concurrent-streams"),
                flags.duration("grpc-keepalive-min-time").toMillis(),
                flags.duration("grpc-keepalive-interval").toMillis(),
                flags.duration("grpc-keepalive-timeout").toMillis()), web);
    }
}
