package kv.integration.drill;

import kv.harness.ServerProgram;

/// Known bugs of etcd, which occur without kvd too. The drill avoids or tolerates each bug only
/// with the versions that have it.
enum EtcdFault {

    /// Only the member that answers a transaction checks its ranges. If one is compacted or not
    /// permitted, that member drops the writes and the others apply them (etcd issue 18667).
    RANGE_CHECKED_BY_ONE_MEMBER("3.7.0"),

    /// With authentication on, the leader refuses a promotion that a follower forwards
    /// (etcd issue 20757).
    FORWARDED_PROMOTION_REFUSED("3.5.33"),

    /// After `member update`, a learner is listed as a voter and cannot be promoted, although it
    /// has no vote (etcd issue 21694).
    UPDATED_LEARNER_LISTED_AS_VOTER("3.5.33"),

    /// During an alarm, the rights of users are not checked.
    RIGHTS_IGNORED_DURING_ALARM("3.6.0"),

    /// A restart applies the entries after the last change of a key again. A put that had failed
    /// then succeeds if its lease was granted afterwards.
    FAILED_WRITE_APPLIED_AT_RESTART("3.5.0");

    private final String firstFixedVersion;

    /// @param firstFixedVersion the oldest of the drilled versions that does not have the fault
    EtcdFault(String firstFixedVersion) {
        this.firstFixedVersion = firstFixedVersion;
    }

    boolean affects(ServerProgram program) {
        return program.isEtcdBefore(firstFixedVersion);
    }

    /// Whether a program is an etcd that checks fewer permissions than kvd, so that kvd refuses its
    /// first start beside it while authentication is on.
    static boolean checksFewerRights(ServerProgram program) {
        return !program.isEtcdBefore("3.5.0") && program.isEtcdBefore(firstWithAllChecks(program));
    }

    /// The patch level to which an etcd that checks fewer rights must be updated.
    static String firstWithAllChecks(ServerProgram etcd) {
        return etcd.isEtcdBefore("3.6.0") ? "3.5.30" : "3.6.11";
    }
}
