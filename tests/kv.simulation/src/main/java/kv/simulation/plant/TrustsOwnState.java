package kv.simulation.plant;

import kv.member.Member;

/// A planted bug: a member trusts its local data, whatever the other members have. It is not listed
/// in [Bug], because only a run in which a member's data differs can detect it.
public final class TrustsOwnState implements PlantedBug {

    @Override
    public void opened(Member member) {
        member.quarantine().trust();
    }
}
