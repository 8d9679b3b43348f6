/// `etcdserverpb.Maintenance`: operations on the member or the cluster rather than on keys.
///
/// Read [MemberMaintenance] first. It delegates to [StatusReport], [StateHashes], [Defragmentation]
/// and [Downgrades].
package kv.member.service.maintenance;
