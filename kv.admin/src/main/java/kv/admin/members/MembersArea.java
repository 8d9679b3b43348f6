package kv.admin.members;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import kv.admin.cluster.Ids;
import kv.admin.cluster.Readings;
import kv.admin.cluster.Readings.Reading;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.members.MemberFigures;

/// The page `members`. Immutable.
///
/// @param readings reads the members
public record MembersArea(Readings readings) {

    private static final String ID = "The member's id in hexadecimal.";

    /// All members.
    ///
    /// @param answering name of the member that responded
    record Members(String answering, List<Row> members) {
    }

    /// One member. Values that it did not return are omitted.
    ///
    /// @param release that of kvd; `version` is the one of etcd's API
    /// @param lag number of log entries that it has not received yet
    /// @param syncMillis 99th percentile of log syncs
    /// @param commitMillis 99th percentile of commits to the storage engine
    /// @param tripMillis mean round-trip time to other members, by their names
    /// @param certificateExpiry when its first certificate expires
    /// @param silence the reason why it did not respond
    record Row(String id, String name, String role, List<String> clientUrls,
            Optional<String> version, Optional<String> release, Optional<Long> lag,
            Optional<Double> syncMillis, Optional<Double> commitMillis,
            Map<String, Double> tripMillis, Optional<String> certificateExpiry,
            Optional<String> silence) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("members", "Members",
                Call.read("members", "Lists all members, with their role, delay and disk times.")
                        .returns(Members.class, this::list),
                Call.change("members/add", "Adds a member. The response says how to start it.")
                        .needs("name", Type.STRING, "Name of the new member.")
                        .needs("peerUrls", Type.STRING, "Its peer URLs, separated by commas.")
                        .takes("learner", Type.BOOLEAN, "Whether it has no vote at first.")
                        .confirmedBy(Membership::confirmAddition)
                        .returns(Membership.Added.class, Membership::add),
                Call.read("members/start", "Says how to start a member that has not started yet.")
                        .needs("id", Type.STRING, ID)
                        .takes("name", Type.STRING, "Its name; by default its id.")
                        .returns(Membership.Added.class, Membership::start),
                Call.change("members/promote", "Gives a learner a vote.")
                        .needs("id", Type.STRING, ID)
                        .returns(Membership.Changed.class, Membership::promote),
                Call.change("members/remove", "Removes a member for good.")
                        .needs("id", Type.STRING, ID)
                        .confirmedBy(Membership::confirmRemoval)
                        .returns(Membership.Changed.class, Membership::remove),
                Call.change("members/lead", "Transfers the leadership to a member.")
                        .needs("id", Type.STRING, ID)
                        .returns(Membership.Changed.class, Membership::moveLeader));
    }

    private Members list(Visit visit) {
        Reading reading = readings.read(visit);
        ClusterView view = reading.view();
        return new Members(Ids.name(view, view.answeringId()), view.members().stream()
                .map(member -> row(reading, member)).toList());
    }

    private static Row row(Reading reading, MemberView member) {
        ClusterView view = reading.view();
        MemberFigures figures =
                MemberFigures.of(reading.now(member.id()), reading.before(member.id()));
        Map<String, Double> trips = new TreeMap<>();
        figures.tripSeconds().forEach((id, seconds) -> view.members().stream()
                .filter(other -> other.hexId().equals(id) && other.silence().isEmpty()).findFirst()
                .ifPresent(other -> trips.put(other.shownName(), millis(seconds))));
        return new Row(member.hexId(), member.name(), view.role(member), member.clientUrls(),
                member.status().map(StatusResponse::getVersion), reading.now(member.id()).release(),
                view.lag(member).stream().boxed().findFirst(), millis(figures.syncSeconds()),
                millis(figures.commitSeconds()), trips,
                figures.certificateExpiry().map(Object::toString), member.silence());
    }

    private static Optional<Double> millis(OptionalDouble seconds) {
        return seconds.isEmpty() ? Optional.empty()
                : Optional.of(millis(seconds.getAsDouble()));
    }

    /// Converts seconds to milliseconds with three decimals.
    private static double millis(double seconds) {
        return Math.round(seconds * 1e6) / 1e3;
    }
}
