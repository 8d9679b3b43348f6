package kv.api.report;

import java.util.List;
import java.util.Set;

/// A member's peer URLs in its flags and in the cluster: the response to `/kvd/peer-urls`.
///
/// @param configured those of `--initial-advertise-peer-urls`; empty if that is not given
/// @param stored those that the other members dial; empty if the member does not know them yet
public record PeerUrlReport(List<String> configured, List<String> stored) {

    /// Refuses a response that lacks a list.
    public PeerUrlReport {
        configured = List.copyOf(configured);
        stored = List.copyOf(stored);
    }

    /// Whether both are known, and differ.
    public boolean differs() {
        return !configured.isEmpty() && !stored.isEmpty()
                && !Set.copyOf(configured).equals(Set.copyOf(stored));
    }

    /// Names both URLs, for people.
    public String difference() {
        return "the cluster has stored the peer URL " + String.join(",", stored)
                + ", but --initial-advertise-peer-urls is " + String.join(",", configured);
    }

    /// The command of kvsh or etcdctl that stores the configured URLs.
    public String updateCommand(long memberId) {
        String urls = String.join(",", configured);
        return "member update " + Long.toHexString(memberId) + " --peer-urls "
                + (urls.matches("[\\w.:/,-]+") ? urls : "'" + urls.replace("'", "'\\''") + "'");
    }
}
