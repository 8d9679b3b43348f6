package kv.admin.web;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kv.admin.frame.Live;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.client.access.Logins;
import kv.client.call.Caller;

/// Events that end with the session or its token. The cluster checks a token only at the start of a
/// watch, so it is asked again before an event is passed on, at most once a second. Confined to the
/// thread that sends the events.
final class UntilLogout implements Live {

    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(3);

    private final Live live;
    private final BooleanSupplier lasts;
    private final Visit visit;
    private final LongSupplier clockNs;
    private long checkedNs;

    /// @param lasts returns whether the user's session lasts
    /// @param visit the request for the events
    /// @param clockNs a clock like [System#nanoTime()]
    UntilLogout(Live live, BooleanSupplier lasts, Visit visit, LongSupplier clockNs) {
        this.live = live;
        this.lasts = lasts;
        this.visit = visit;
        this.clockNs = clockNs;
        checkedNs = clockNs.getAsLong();
    }

    @Override
    public Optional<Object> next(Duration limit) throws InterruptedException {
        Optional<Object> event = live.next(limit);
        if (!lasts.getAsBoolean()) {
            throw new KvException(ErrorCode.INVALID_AUTH_TOKEN);
        }
        if (event.isPresent() && clockNs.getAsLong() - checkedNs > FRESH_NS) {
            checkToken();
            checkedNs = clockNs.getAsLong();
        }
        return event;
    }

    private void checkToken() {
        try {
            new Caller(visit.session().services(),
                    () -> visit.signed(ClientCall.within(TIME_LIMIT))).ask(MaintenanceService.class,
                            MaintenanceService::status, StatusRequest.getDefaultInstance());
        } catch (KvException refusal) {
            if (Logins.needed(refusal)) {
                throw refusal;
            }
        }
    }

    @Override
    public void close() {
        live.close();
    }
}
