package kv.api.text;

import java.util.List;

/// The table of the versions of etcd that kvd knows. The version that the server and the shell
/// report, and the versions that a member joins, takes over and exports, follow from it.
public final class EtcdReleases {

    /// For each minor version of etcd, the release that kvd is compared with; the oldest first. A
    /// new version needs rows in `kv.member.cluster.version.EntryFields` for the fields that it
    /// adds.
    public static final List<String> ALL = List.of("3.4.23", "3.5.37", "3.6.18", "3.7.5");

    /// The newest etcd release, whose behaviour kvd follows.
    public static final String NEWEST = ALL.getLast();

    private EtcdReleases() {
    }

    /// The version of [#NEWEST], without the patch level.
    public static String newestVersion() {
        return NEWEST.substring(0, NEWEST.lastIndexOf('.'));
    }
}
