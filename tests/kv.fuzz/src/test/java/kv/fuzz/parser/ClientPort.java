package kv.fuzz.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import kv.api.service.Services;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginLog;
import kv.api.spi.plugin.Setting;
import kv.api.spi.protocol.ProtocolLimits;
import kv.fuzz.rig.FixedCluster;
import kv.plugin.api.v2.http.V2Requests;
import kv.plugin.protocol.gateway.GatewayProvider;
import kv.plugin.protocol.http2.Http2Provider;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.NettyProtocol;

/// Both versions of HTTP, with gRPC, the gateway and the v2 API, in front of a [FixedCluster].
final class ClientPort implements PluginContext {

    /// Low enough that an input can exceed them.
    static final int MAX_BODY_BYTES = 500;
    static final int MAX_HEADER_BYTES = 500;

    private final Services services = new FixedCluster().services();
    private final ClientMemory memory = ClientMemory.of(1L << 30);
    private final HttpProtocol http1;
    private final NettyProtocol http2;

    ClientPort(HttpHandler... further) {
        List<HttpHandler> handlers = new ArrayList<>(List.of(further));
        handlers.add(new GatewayProvider().create(this));
        handlers.add(new V2Requests());
        HttpConfig standard = HttpConfig.standard(AccessControl.none());
        http1 = new HttpProtocol(new HttpConfig(MAX_BODY_BYTES, MAX_HEADER_BYTES, standard.idleMs(),
                standard.requestMs(), standard.drainMs(), standard.access()),
                handlers, metrics(), memory);
        http2 = (NettyProtocol) new Http2Provider().create(this, ProtocolLimits.standard());
        http1.share(List.of(http2));
        http2.share(List.of(http1));
    }

    NettyProtocol http1() {
        return http1;
    }

    NettyProtocol http2() {
        return http2;
    }

    void assertBudgetsReturned() {
        assertEquals(List.of(0L, 0L, 0L), List.of(memory.requests().usedBytes(),
                memory.unread().usedBytes(), memory.responses().usedBytes()),
                "bytes in the budgets for requests, unread requests and responses");
    }

    @Override
    public <T> T setting(Setting<T> setting) {
        return setting.parser().apply(setting.defaultText().orElseThrow());
    }

    @Override
    public PluginLog log() {
        throw new UnsupportedOperationException("these plugins use System.Logger");
    }

    @Override
    public MetricRegistry metrics() {
        return MetricRegistry.none();
    }

    @Override
    public Executor executor() {
        return Runnable::run;
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public ClientMemory memory() {
        return memory;
    }
}
