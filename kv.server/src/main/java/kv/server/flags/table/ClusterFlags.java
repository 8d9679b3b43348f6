package kv.server.flags.table;

import static kv.server.flags.table.Flag.served;
import static kv.server.flags.table.Flag.withoutEffect;
import static kv.server.flags.table.FlagType.BOOL;
import static kv.server.flags.table.FlagType.DURATION;
import static kv.server.flags.table.FlagType.TEXT;
import static kv.server.flags.table.FlagType.URLS;
import static kv.server.flags.table.FlagType.WORDS;

import java.util.List;

/// The flags for bootstrapping, discovering and joining a cluster.
final class ClusterFlags {

    static final List<Flag> ALL = List.of(
            served("initial-advertise-peer-urls", URLS, "http://localhost:2380",
                    "Peer URLs of this member for the other members."),
            served("initial-cluster", TEXT, "default=http://localhost:2380",
                    "Initial members: name=url, separated by commas."),
            served("initial-cluster-state", TEXT, "new",
                    "Start a new cluster or join an existing one.")
                    .of("new", "existing"),
            served("initial-cluster-token", TEXT, "etcd-cluster",
                    "Distinguishes clusters with the same initial members."),
            served("advertise-client-urls", URLS, "http://localhost:2379",
                    "Client URLs of this member for its clients."),
            served("discovery-token", TEXT, "", "Token of the discovery service."),
            served("discovery-endpoints", WORDS, "", "Addresses of the discovery service."),
            served("discovery-dial-timeout", DURATION, "2s",
                    "Timeout for connecting to the discovery service."),
            served("discovery-request-timeout", DURATION, "5s",
                    "Timeout for responses of the discovery service."),
            served("discovery-keepalive-time", DURATION, "2s",
                    "Interval of pings to the discovery service."),
            served("discovery-keepalive-timeout", DURATION, "6s",
                    "Timeout for the response of the discovery service to a ping."),
            served("discovery-insecure-transport", BOOL, "true",
                    "Connect to the discovery service without TLS."),
            served("discovery-insecure-skip-tls-verify", BOOL, "false",
                    "Accept any certificate from the discovery service."),
            served("discovery-cert", TEXT, "",
                    "Client certificate for the discovery service."),
            served("discovery-key", TEXT, "", "Key of that certificate."),
            served("discovery-cacert", TEXT, "",
                    "CA of the discovery service's certificate."),
            served("discovery-user", TEXT, "", "User at the discovery service."),
            served("discovery-password", TEXT, "", "Password of that user."),
            served("discovery-fallback", TEXT, "exit",
                    "What to do if the cluster of --discovery is full: exit, or proxy.")
                    .of("proxy", "exit").differs("proxy is accepted, as in etcd 3.5"),
            served("discovery", TEXT, "", "URL with a token of a discovery service (etcd 3.4)."),
            served("discovery-proxy", TEXT, "", "HTTP proxy for the requests to that URL."),
            served("discovery-srv", TEXT, "", "Domain whose SRV records name the members."),
            served("discovery-srv-name", TEXT, "", "Suffix of the SRV record's service name."),
            served("strict-reconfig-check", BOOL, "true",
                    "Reject membership changes that would lose quorum."),
            served("pre-vote", BOOL, "true", "Run a pre-vote before each election."),
            served("auto-compaction-retention", TEXT, "0",
                    "History to keep: hours, a duration, or revisions; 0 for all."),
            served("auto-compaction-mode", TEXT, "periodic",
                    "periodic, revision, or space to keep as much key history as fits."),
            withoutEffect("v2-deprecation", TEXT, "write-only", "Phase of etcd's v2 store.",
                    "etcd 3.7 ignores it too")
                    .of("not-yet", "write-only", "write-only-skip-check", "write-only-drop-data",
                            "gone"),
            served("experimental-enable-v2v3", TEXT, "", "Must be empty (etcd 3.5)."));

    static final List<Flag> JOIN = List.of(
            served("join", URLS, "", "Client URLs of a running cluster, which a member without"
                    + " data joins by itself; initial-cluster is then ignored."),
            served("join-replace", BOOL, "false", "If the data is lost, remove the member with"
                    + " this name and these peer URLs from that cluster, and join anew."),
            served("replica", BOOL, "false", "Stay a learner, and serve all requests of clients;"
                    + " no effect on a voter."),
            served("join-cacert", TEXT, "", "CA of the certificates at those URLs."),
            served("join-cert", TEXT, "", "Client certificate for those URLs."),
            served("join-key", TEXT, "", "Key of that certificate."),
            served("join-user", TEXT, "", "User with the role root, as whom the member joins."),
            served("join-password-file", TEXT, "", "File with the password of that user."));

    private ClusterFlags() {
    }
}
