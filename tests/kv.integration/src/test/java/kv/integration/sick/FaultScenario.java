package kv.integration.sick;

import java.util.List;
import java.util.function.Supplier;
import kv.harness.ProcessMember;

/// A fault at some members, with the most that it may cost kvd's clients.
record FaultScenario(String name, Placement placement, CostLimit costLimit,
        Supplier<GrayFailure> fault) {

    /// Which of the three voters get the fault.
    enum Placement {
        FOLLOWER, LEADER, ALL,
        /// All voters get the fault, and then the leader is lost.
        ALL_WITHOUT_LEADER;

        List<ProcessMember> faultyMembers(List<ProcessMember> voters) {
            return switch (this) {
                case FOLLOWER -> voters.subList(2, 3);
                case LEADER -> voters.subList(0, 1);
                case ALL, ALL_WITHOUT_LEADER -> voters;
            };
        }

        int measuredClientCount() {
            return this == ALL ? 3 : 2;
        }

        /// The members whose clients and process exits are included in the cost.
        List<ProcessMember> measuredMembers(List<ProcessMember> voters) {
            return switch (this) {
                case FOLLOWER -> voters.subList(0, 2);
                case LEADER, ALL_WITHOUT_LEADER -> voters.subList(1, 3);
                case ALL -> voters;
            };
        }
    }
}
