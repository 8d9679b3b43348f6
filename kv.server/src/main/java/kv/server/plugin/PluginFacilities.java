package kv.server.plugin;

import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;

/// The metrics registry, services and client memory that the server offers to all plugins. They are
/// added as the start proceeds. Any thread.
public final class PluginFacilities {

    private volatile MetricRegistry metrics = MetricRegistry.none();
    private Services clientServices;
    private Services processServices;
    private ClientMemory memory;

    PluginFacilities() {
    }

    /// Offers the registry of the metrics plugin.
    public void offer(MetricRegistry registry) {
        metrics = registry;
    }

    /// Offers the services of a member, or those with which a program serves its clients.
    ///
    /// @param forClients for calls that are requests of clients
    /// @param forProcess for other calls
    public synchronized void offer(Services forClients, Services forProcess, ClientMemory memory) {
        this.clientServices = forClients;
        this.processServices = forProcess;
        this.memory = memory;
    }

    MetricRegistry metrics() {
        return metrics;
    }

    synchronized Services services(boolean ofClients) {
        requireMember();
        return ofClients ? clientServices : processServices;
    }

    synchronized ClientMemory memory() {
        requireMember();
        return memory;
    }

    private void requireMember() {
        if (memory == null) {
            throw new IllegalStateException("no member is open; ask for its services later");
        }
    }
}
