/// Makes kvd's own calls, which each member answers from its own state. Read [MemberCalls] first.
///
/// Not here: the calls of etcd's API (`kv.client.call`).
package kv.client.local;
