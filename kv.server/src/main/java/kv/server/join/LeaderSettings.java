package kv.server.join;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kv.api.text.GoDuration;
import kv.member.config.CompactionConfig;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.store.schema.MemberRow;

/// The settings that apply to the whole cluster while this member is leader. Operators change them
/// one member at a time, so a new member with other values only logs a warning.
///
/// @param localValues the values of this member, by the names of their flags
record LeaderSettings(JsonObject localValues) {

    /// The path at which the peer port serves these settings. etcd and kvd 0.4.0 do not have it.
    static final String PATH = "/members/settings";

    private static final Log LOG = Log.of(LeaderSettings.class);

    static LeaderSettings of(ServerConfig config) {
        CompactionConfig compaction = config.compaction();
        var own = new JsonObject();
        own.addProperty("auto-compaction-retention", !compaction.enabled() ? "0"
                : compaction.mode() == CompactionConfig.Mode.REVISION
                        ? compaction.retention() + " revisions"
                        : GoDuration.format(Duration.ofNanos(compaction.retention())));
        own.addProperty("auto-compaction-mode",
                compaction.mode() == CompactionConfig.Mode.SPACE ? "space" : "not space");
        // Report only whether the URL is set, because it may contain a secret.
        own.addProperty("backup-url", config.storage().backup().isPresent() ? "set" : "not set");
        own.addProperty("election-timeout", config.timing().electionMs());
        own.addProperty("heartbeat-interval", config.timing().heartbeatMs());
        return new LeaderSettings(own);
    }

    void warnIfDifferent(PeerPortClient peers, List<MemberRow> voters) {
        differences(peers.fetchDocuments(voters, PATH)).forEach(difference -> LOG.warn(
                "a setting differs from that of the voters, and holds for the whole cluster"
                        + " whenever this member leads", "setting", difference,
                "next-step", "unless that is intended, restart this member with their value"));
    }

    /// Describes each setting for which some voters report a value, but none has the local value.
    List<String> differences(List<JsonObject> voters) {
        return localValues.entrySet().stream().flatMap(setting -> {
            var theirs = voters.stream().map(voter -> voter.get(setting.getKey()))
                    .filter(Objects::nonNull).toList();
            return theirs.stream().limit(1).filter(element -> !theirs.contains(setting.getValue()))
                    .map(value -> "--" + setting.getKey() + " is " + setting.getValue()
                            + " here, and " + value + " there");
        }).toList();
    }
}
