package kv.bench.locks;


/// Counts the grants of one lock, and those that came while another client held it. Thread-safe.
///
/// A client reports a grant after the response, and a release before the request. So it counts as
/// a holder for less time than it is one: the judge can miss two holders, but never invents them.
final class LockJudge {

    private int holders;
    private int grants;
    private int doubleGrants;
    private int abandoned;
    private int keysLeft;

    /// @param doubleGrants the grants that came while another client held the lock
    /// @param abandoned how often a client has given up
    /// @param keysLeft how often its key then stayed in the queue
    record Counts(int grants, int doubleGrants, int abandoned, int keysLeft) {
    }

    synchronized void onGrant() {
        grants++;
        doubleGrants += holders > 0 ? 1 : 0;
        holders++;
    }

    synchronized void onRelease() {
        holders--;
    }

    synchronized void onAbandon(boolean keyStays) {
        abandoned++;
        keysLeft += keyStays ? 1 : 0;
    }

    synchronized Counts counts() {
        return new Counts(grants, doubleGrants, abandoned, keysLeft);
    }
}
