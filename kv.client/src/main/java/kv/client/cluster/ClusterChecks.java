package kv.client.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.access.Logins;

/// The results of the checks without which a cluster is not called healthy. Immutable.
///
/// @param failedReads the errors of voters that respond but fail a linearizable read, by name
/// @param differentLists describes each list of members if they disagree; otherwise empty
/// @param unchecked why something could not be checked, by its name
/// @param addresses where each member has responded, by its id
public record ClusterChecks(Map<String, String> failedReads, List<String> differentLists,
        Map<String, String> unchecked, Map<Long, String> addresses) {

    static final ClusterChecks NO_FINDINGS =
            new ClusterChecks(Map.of(), List.of(), Map.of(), Map.of());

    /// @param alarmFailure why the alarms could not be listed
    static ClusterChecks of(List<MemberView> members, ProbeRound round,
            List<String> differentLists, Optional<String> alarmFailure) {
        Map<String, String> failedReads = new TreeMap<>();
        Map<String, String> unchecked = new TreeMap<>();
        Map<Long, String> addresses = new HashMap<>();
        alarmFailure.ifPresent(reason -> unchecked.put("the alarms", reason));
        for (MemberView member : members) {
            round.addressOf(member.id()).filter(url -> !url.equals(ProbeRound.ANY_ENDPOINT))
                    .ifPresent(url -> addresses.put(member.id(), url));
            if (member.learner()) {
                continue;
            }
            Optional<MemberProbe> probe = round.from(member.id());
            probe.flatMap(MemberProbe::failure).ifPresent(failure ->
                    (isInconclusive(failure) ? unchecked : failedReads)
                            .put(member.shownName(), failure.getMessage()));
            if (member.id() == ProbeRound.PROXY_ID) {
                unchecked.put("the members", "a proxy hides them");
            } else if (member.isUnchecked() || probe.isEmpty() && member.status().isPresent()) {
                unchecked.put(member.shownName(),
                        member.silence().orElse("it has responded only once"));
            }
        }
        return new ClusterChecks(failedReads, differentLists, unchecked, addresses);
    }

    private static boolean isInconclusive(KvException failure) {
        return MemberProbe.refusesCaller(failure.getMessage()) || Logins.needed(failure)
                || failure.status() == StatusCode.UNIMPLEMENTED;
    }
}
