package kv.tck.protocol;

import kv.api.service.CallGate;
import kv.api.service.KvService;
import kv.api.service.Services;
import kv.api.service.WatchService;

/// The services that the protocol under test serves. Tests check which calls have arrived there.
///
/// @param kv a KV service over a map
/// @param watch a watch service that responds to each request
/// @param gate accepts or rejects the calls to both services
public record TestServices(MapKv kv, EchoWatch watch, TestGate gate) {

    /// Creates new, empty services.
    public TestServices() {
        this(new MapKv(), new EchoWatch(), new TestGate());
    }

    /// All services, in the form that protocols use.
    public Services all() {
        return Services.none()
                .with(KvService.class, kv)
                .with(WatchService.class, watch)
                .with(CallGate.class, gate);
    }
}
