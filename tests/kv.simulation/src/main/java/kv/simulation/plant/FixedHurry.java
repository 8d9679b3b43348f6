package kv.simulation.plant;

import kv.member.Member;

/// Makes compactions hurry always or never, instead of in a replay and while memory is short.
record FixedHurry(boolean always) implements PlantedBug {

    @Override
    public void opened(Member member) {
        member.state().store().hurryCompactionsWhile(() -> always);
    }
}
