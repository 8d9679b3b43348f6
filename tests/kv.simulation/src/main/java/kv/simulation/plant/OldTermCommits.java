package kv.simulation.plant;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.member.consensus.RaftOutputs;
import kv.raft.model.Entry;
import kv.raft.model.Message;
import kv.simulation.checker.ForwardingOutputs;

/// Makes leaders commit entries of older terms by counting replicas, the error that Raft §5.4.2 and
/// Figure 8 describe. Entries of the leader's own term are delayed for a moment, as by a slow
/// network, to make the error visible. Each run needs its own instance.
final class OldTermCommits {

    private static final int MAX_TURNS = 6;

    private final Map<Leadership, Map<Long, Long>> held = new HashMap<>();
    private final Map<Leadership, Integer> keptBack = new HashMap<>();

    /// The id of a leader and its term.
    private record Leadership(long leader, long term) {
    }

    /// Wraps the outputs of one member's Raft core, so that the member commits entries of older
    /// terms.
    RaftOutputs spoil(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            private final TreeMap<Long, Long> terms = new TreeMap<>();

            @Override
            public void send(List<Message> messages) {
                List<Message> sent = new ArrayList<>();
                for (Message message : messages) {
                    sent.add(switch (message) {
                        case Message.AppendResponse answer when !answer.rejected() -> note(answer);
                        case Message.Append append -> counted(append, terms);
                        case Message.Heartbeat beat -> counted(beat, terms);
                        default -> message;
                    });
                }
                super.send(sent);
            }
        };
    }

    private Map<Long, Long> followers(long leader, long term) {
        return held.computeIfAbsent(new Leadership(leader, term), leadership -> new TreeMap<>());
    }

    private Message note(Message.AppendResponse answer) {
        followers(answer.to(), answer.term()).merge(answer.from(), answer.index(), Math::max);
        return answer;
    }

    private Message counted(Message.Append append, TreeMap<Long, Long> terms) {
        for (Entry entry : append.entries()) {
            terms.tailMap(entry.index(), true).clear();
            terms.put(entry.index(), entry.term());
        }
        Map<Long, Long> followers = followers(append.from(), append.term());
        followers.putIfAbsent(append.to(), 0L);
        long majority = majority(followers);
        List<Entry> old = append.entries().stream()
                .filter(entry -> entry.term() < append.term()).toList();
        Long term = terms.get(majority);
        if (term == null || term >= append.term() || majority <= append.commit()) {
            return with(append, old.isEmpty() ? append.entries() : old, append.commit());
        }
        int before = keptBack.merge(new Leadership(append.from(), append.term()), 1, Integer::sum);
        List<Entry> entries = before <= MAX_TURNS ? old : append.entries();
        return with(append, entries, Math.min(majority, append.prev().index() + entries.size()));
    }

    private static long majority(Map<Long, Long> followers) {
        List<Long> matches = new ArrayList<>(followers.values());
        matches.sort(Collections.reverseOrder());
        return matches.get((matches.size() + 1) / 2 - 1);
    }

    private Message counted(Message.Heartbeat beat, TreeMap<Long, Long> terms) {
        Map<Long, Long> followers = followers(beat.from(), beat.term());
        long match = followers.getOrDefault(beat.to(), 0L);
        long majority = followers.isEmpty() ? 0 : Math.min(match, majority(followers));
        Long term = terms.get(majority);
        return term == null || term >= beat.term() ? beat
                : new Message.Heartbeat(beat.to(), beat.from(), beat.term(),
                        Math.max(beat.commit(), majority), beat.context());
    }

    private static Message with(Message.Append append, List<Entry> entries, long commit) {
        return new Message.Append(append.to(), append.from(), append.term(), append.prev(),
                entries, Math.max(append.commit(), commit));
    }
}
