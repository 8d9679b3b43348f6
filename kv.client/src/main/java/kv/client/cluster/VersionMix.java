package kv.client.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.text.EtcdReleases;

/// Judges a cluster whose members have different versions. Stateless.
final class VersionMix {

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private VersionMix() {
    }

    /// Patch releases do not count, because kvd reports one, whichever its peers run. A replica of
    /// kvd may stay beside an older etcd, which is no unfinished upgrade. Beside a newer etcd, it
    /// keeps the cluster version from rising.
    static Optional<Verdict> concern(ClusterView view) {
        boolean newer = versions(view, member -> true).stream()
                .anyMatch(VersionMix::isNewerThanKvd);
        List<String> versions = versions(view, member -> newer || member.learning().isEmpty());
        if (versions.stream().allMatch(version ->
                Arrays.equals(majorAndMinor(version), majorAndMinor(versions.getFirst())))) {
            return Optional.empty();
        }
        boolean heldBack = newer && !versions.stream().allMatch(VersionMix::isNewerThanKvd);
        return Optional.of(new Verdict(Verdict.Level.CONCERN, "The cluster works, with members of"
                + " different versions: " + String.join(", ", versions) + ".",
                !heldBack ? "Finish the upgrade." : "kvd supports etcd up to "
                        + EtcdReleases.newestVersion() + ", so each kvd member keeps the cluster"
                        + " version from rising. To finish the upgrade, remove kvd's replicas, and"
                        + " give its voters back to etcd; see docs/moving.md#going-back.",
                List.of(), heldBack ? Topic.NEWER_ETCD : Topic.UPGRADE));
    }

    private static List<String> versions(ClusterView view, Predicate<MemberView> counts) {
        return view.members().stream().filter(counts).flatMap(member -> member.status().stream())
                .map(StatusResponse::getVersion).distinct().sorted().toList();
    }

    private static boolean isNewerThanKvd(String version) {
        return Arrays.compare(majorAndMinor(version), majorAndMinor(EtcdReleases.NEWEST)) > 0;
    }

    private static int[] majorAndMinor(String version) {
        return NUMBER.matcher(version).results().limit(2)
                .mapToInt(number -> Integer.parseInt(number.group())).toArray();
    }
}
