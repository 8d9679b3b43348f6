package kv.simulation.plant;

import kv.member.Member;

/// A member trusts its own data, whatever the others have. It is no [Bug], because only a run in
/// which a member's data differs can detect it.
public final class TrustsOwnState implements PlantedBug {

    @Override
    public void opened(Member member) {
        member.quarantine().trust();
    }
}
