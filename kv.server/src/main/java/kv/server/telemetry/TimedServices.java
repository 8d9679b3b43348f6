package kv.server.telemetry;

import java.util.Set;
import java.util.function.UnaryOperator;
import kv.api.service.AuthService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.Sampler;
import kv.member.loop.Clock;

/// Wraps the services of a member to measure their requests.
public final class TimedServices {

    private TimedServices() {
    }

    /// Returns the services, with measurement for the requests that etcd measures.
    ///
    /// @param slowNs duration in nanoseconds above which a request is logged
    public static Services over(
            Services services, MetricRegistry metrics, Clock clock, long slowNs) {
        RequestTimes times =
                new RequestTimes(metrics, clock, new SlowCalls(clock, slowNs, new Sampler()));
        Services timed = services;
        timed = replace(timed, KvService.class, service -> new TimedKv(service, times));
        timed = replace(timed, WatchService.class,
                service -> new WatchTimes(service, metrics, clock));
        timed = replace(timed, LeaseService.class, service -> TimedCalls.over(
                LeaseService.class, service, Set.of("leaseGrant", "leaseRevoke"), times));
        timed = replace(timed, MaintenanceService.class, service -> TimedCalls.over(
                MaintenanceService.class, service, Set.of("alarm"), times));
        return replace(timed, AuthService.class, service -> TimedCalls.over(
                AuthService.class, service, Set.of(), times));
    }

    private static <S> Services replace(
            Services services, Class<S> type, UnaryOperator<S> measured) {
        return services.find(type).map(service -> services.with(type, measured.apply(service)))
                .orElse(services);
    }
}
