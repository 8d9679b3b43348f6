package kv.simulation.plant;

import kv.member.Member;

/// A planted bug: compactions always or never have priority over new data and over clients that
/// need the history. Normally they have it only in a replay and while memory is short.
record FixedCompactionPriority(boolean alwaysHurries) implements PlantedBug {

    @Override
    public void opened(Member member) {
        member.state().store().hurryCompactionsWhile(() -> alwaysHurries);
    }
}
