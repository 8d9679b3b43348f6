package kv.simulation.checker;

import com.google.protobuf.ByteString;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.simulation.world.World;

/// Checks the events of one watcher over all its connections. It must receive every change of its
/// keys exactly once and in order, starting at its first revision. No event may be missing when it
/// gets a progress notification or learns that history was compacted. A progress notification
/// never goes back, and never names a future revision. An event has the key's previous version if
/// the watcher asks for that, unless the version was compacted.
///
/// Confined to the simulation's thread.
public final class WatchChecker {

    private final World world;
    private final Model model;
    private final String name;
    private final Predicate<ByteString> watches;
    private int position;
    private long next = 2;
    private long events;

    public WatchChecker(World world, Model model, String name, Predicate<ByteString> watches) {
        this.world = world;
        this.model = model;
        this.name = name;
        this.watches = watches;
    }

    /// The start revision for the watcher's next connection.
    public long next() {
        return next;
    }

    /// Number of received events.
    public long events() {
        return events;
    }

    /// Called when the watcher receives a response.
    ///
    /// @param withPrevs whether the watcher has asked for previous key-value pairs
    public void hears(WatchResponse response, boolean withPrevs) {
        if (response.getCompactRevision() > 0) {
            compacted(response.getCompactRevision());
            return;
        }
        for (Event event : response.getEventsList()) {
            sees(event);
            checkPrev(event, withPrevs);
        }
        if (response.getEventsCount() > 0) {
            next = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() + 1;
        }
        if (!response.getCreated() && !response.getCanceled()) {
            complete(response.getEventsCount() > 0 ? next - 1
                    : response.getHeader().getRevision());
        }
    }

    private void sees(Event event) {
        Model.Version expected = advance();
        events++;
        boolean same = expected != null
                && expected.key().equals(event.getKv().getKey())
                && expected.modified() == event.getKv().getModRevision()
                && (event.getType() == Event.EventType.DELETE ? expected.deleted()
                        : Keys.same(expected, event.getKv()));
        require(same, () -> name + " sees " + event.getType() + " " + Keys.text(event.getKv())
                + ", not " + Keys.text(expected));
    }

    private void checkPrev(Event event, boolean wanted) {
        long before = event.getKv().getModRevision() - 1;
        Model.Version expected = wanted ? model.at(event.getKv().getKey(), before) : null;
        boolean right = event.hasPrevKv()
                ? expected != null && Keys.same(expected, event.getPrevKv())
                : expected == null || before < model.compacted();
        require(right, () -> name + " sees " + Keys.text(event.getKv()) + " after "
                + Keys.text(event.getPrevKv()) + ", not after " + Keys.text(expected));
    }

    /// Fails unless the watcher has received all changes up to this revision.
    private void complete(long revision) {
        Model.Version missed = peek();
        require(missed == null || missed.modified() > revision, () -> name
                + " got a progress notification for revision " + revision + ", but missed "
                + Keys.text(missed));
        require(revision >= next - 1 && revision <= model.revision(), () -> name
                + " got a progress notification for revision " + revision + " after revision "
                + (next - 1) + ", and the newest revision is " + model.revision());
        next = revision + 1;
    }

    private void compacted(long revision) {
        require(revision <= model.compacted() && next <= revision, () -> name + " wants revision "
                + next + ", but the response says that history starts at " + revision + ", and "
                + model.compacted() + " was compacted");
        next = revision + 1;
        while (peek() != null && peek().modified() < next) {
            position++;
        }
    }

    /// Whether the watcher has received all events.
    public boolean done() {
        return peek() == null;
    }

    /// Whether the watcher's next connection would start in history that is not compacted.
    public boolean canResume() {
        return next >= model.compacted();
    }

    private Model.Version peek() {
        while (position < model.changes().size()
                && !watches.test(model.changes().get(position).key())) {
            position++;
        }
        return position < model.changes().size() ? model.changes().get(position) : null;
    }

    private Model.Version advance() {
        Model.Version found = peek();
        position++;
        return found;
    }

    private void require(boolean holds, Supplier<String> facts) {
        world.invariants().require(holds, "watch order", facts);
    }
}
