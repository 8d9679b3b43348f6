package kv.client.limit;

import java.util.List;

/// A rate limit that some members lack, because they are new or were down when the limit was set.
///
/// @param limit the limit that most of the other members have
/// @param members the members without any limit for that user or address
public record MissingLimit(ClientLimit limit, List<String> members) {

    /// Precedes [ClientLimit#setCommand]. A member can also have missed the lifting of a limit.
    public static final String REMEDY =
            "Limits are not replicated. Lift the limit if it is outdated, or set it again:";

    /// Names the limit and the members.
    public String sentence() {
        return "The rate limit of " + limit.subject() + " is missing at "
                + String.join(", ", members) + ".";
    }
}
