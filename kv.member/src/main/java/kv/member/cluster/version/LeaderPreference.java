package kv.member.cluster.version;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/// What a member reports about who should lead, in `/version` on its peer port.
///
/// @param priority its `--leader-priority`, or [#NO_PRIORITY]
/// @param fit whether it has a priority, and knows no reason why it should not lead now
/// @param choice the last `move-leader` that it has served
/// @param unreachedIds the members that did not respond to its last request; always empty for etcd
///     and for kvd up to 0.7.0
public record LeaderPreference(
        long priority, boolean fit, OperatorChoice choice, List<Long> unreachedIds) {

    /// Stands for a missing priority, and is below all real ones.
    public static final long NO_PRIORITY = -1;

    /// The preference of a member that reports none.
    public static final LeaderPreference NONE =
            new LeaderPreference(NO_PRIORITY, false, OperatorChoice.NONE, List.of());

    private static final String PRIORITY = "kvdLeaderPriority";
    private static final String FIT = "kvdFitToLead";
    private static final String CHOSEN_ID = "kvdChosenLeader";
    private static final String CHOSEN_TERM = "kvdChosenTerm";
    private static final String UNREACHED = "kvdUnreachedMembers";

    /// An operator wants this member to lead this term.
    public record OperatorChoice(long memberId, long term) {

        /// No operator has chosen a leader.
        public static final OperatorChoice NONE = new OperatorChoice(0, 0);
    }

    /// Reads the fields of [#jsonFields()]. Throws as Gson does if one has a wrong type.
    public static LeaderPreference of(JsonObject json) {
        return new LeaderPreference(json.has(PRIORITY) ? number(json, PRIORITY) : NO_PRIORITY,
                json.has(FIT) && json.get(FIT).getAsBoolean(),
                new OperatorChoice(number(json, CHOSEN_ID), number(json, CHOSEN_TERM)),
                numbers(json, UNREACHED));
    }

    private static List<Long> numbers(JsonObject json, String name) {
        if (!json.has(name)) {
            return List.of();
        }
        return json.get(name).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsLong).toList();
    }

    private static long number(JsonObject json, String name) {
        return json.has(name) ? json.get(name).getAsLong() : 0;
    }

    /// The fields to add to a JSON object, each after a comma. Empty for [#NONE].
    public String jsonFields() {
        return (priority == NO_PRIORITY ? "" : field(PRIORITY, priority) + field(FIT, fit))
                + (choice.term() == 0 ? ""
                        : field(CHOSEN_ID, choice.memberId()) + field(CHOSEN_TERM, choice.term()))
                + (unreachedIds.isEmpty() ? "" : field(UNREACHED, unreachedIds));
    }

    private static String field(String name, Object value) {
        return ",\"" + name + "\":" + value;
    }
}
