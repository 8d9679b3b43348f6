/// What `kvd` and `kvsh` do differently under the script `run` from `kvd init`. [RunScript] reads
/// its variables, and [HealthyEndpoint] chooses the member for a snapshot.
package kv.client.run;
