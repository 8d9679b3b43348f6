package kv.member.service.lease.expiry;

import java.util.concurrent.Executor;
import kv.api.KvException;

/// A request to renew a lease.
///
/// @param leaseId the id in the request; may be any number, even 0
/// @param loop the executor that calls `outcome`
/// @param outcome receives the result once
public record Renewal(long leaseId, Executor loop, Outcome outcome) {

    /// Receives the result of a renewal.
    public interface Outcome {

        /// Called when the request was processed.
        ///
        /// @param ttlSeconds the lease's remaining time; 0 if the lease does not exist or has
        ///     expired
        void renewed(long ttlSeconds);

        /// Called when it is unknown whether the lease was renewed.
        void refused(KvException reason);
    }
}
