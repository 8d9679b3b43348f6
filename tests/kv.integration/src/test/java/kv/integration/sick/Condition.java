package kv.integration.sick;

import java.util.List;
import java.util.function.Supplier;
import kv.harness.Member;

/// A fault at some members, with the most that it may cost kvd's clients.
record Condition(String name, Place place, Aim aim, Supplier<Sickness> sickness) {

    /// Which of the three voters get the fault.
    enum Place {
        FOLLOWER, LEADER, ALL,
        /// All voters get the fault, and then the leader is lost.
        ALL_WITHOUT_LEADER;

        List<Member> sick(List<Member> voters) {
            return switch (this) {
                case FOLLOWER -> voters.subList(2, 3);
                case LEADER -> voters.subList(0, 1);
                case ALL, ALL_WITHOUT_LEADER -> voters;
            };
        }

        int countedClients() {
            return this == ALL ? 3 : 2;
        }

        /// The members whose clients and process exits are included in the cost.
        List<Member> counted(List<Member> voters) {
            return switch (this) {
                case FOLLOWER -> voters.subList(0, 2);
                case LEADER, ALL_WITHOUT_LEADER -> voters.subList(1, 3);
                case ALL -> voters;
            };
        }
    }
}
