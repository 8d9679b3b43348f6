package kv.client.advice;

import java.util.List;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;

/// One thing that an operator should change.
///
/// @param level how urgent it is
/// @param sentence what was found
/// @param remedy what to do about it
/// @param commands of kvsh that do it, in this order; may be empty
/// @param topic where to act, and where to read more
public record Advice(
        Level level, String sentence, String remedy, List<String> commands, Topic topic) {

    /// Levels, the most urgent first.
    public enum Level {
        /// Requests fail now.
        PROBLEM,
        /// Requests will fail if nothing is done, or if one more thing goes wrong.
        WARNING,
        /// The cluster works, but could be faster, safer or smaller.
        TIP
    }

    /// Advice without commands.
    static Advice of(Level level, String sentence, String remedy, Topic topic) {
        return new Advice(level, sentence, remedy, List.of(), topic);
    }

    /// The same finding as a verdict.
    static Advice of(Level level, Verdict verdict) {
        return new Advice(
                level, verdict.sentence(), verdict.advice(), verdict.commands(), verdict.topic());
    }
}
