/// Changes of membership, from the request to the proposal.
///
/// Read [Reconfiguration] (proposes a change), then [ReconfigurationRules] (the strict check) and
/// [Promotion] (makes a learner a voter, at the leader).
///
/// Not here: the services that clients call, and what an applied change does (cluster).
package kv.member.cluster.reconfiguration;
