package kv.client.copy;

/// The leases of a cluster, as far as a file needs them. The methods block.
public interface Leases {

    /// The time of a lease if there is no leader, which alone knows it.
    long UNKNOWN = -1;

    /// Returns for how many seconds a lease was granted; 0 if it has ended, or [#UNKNOWN].
    long ttl(long id);

    /// Grants a lease with this id. Does nothing if it exists.
    ///
    /// @param id 0 to let the server choose one
    /// @return the lease's id
    long grant(long id, long ttl);
}
