/// Shows that a member's data equals that of etcd, without raising an alarm if it does not.
///
/// [EtcdComparison] schedules the comparisons. Each [HashInquiry] asks etcd's voters in turn, and
/// the [AgreementFile] keeps the evidence across restarts. A difference becomes the member's
/// verdict, so the backup treats it like any other contradiction.
///
/// Not here: the verdict and its effects (kv.member.upkeep).
package kv.member.upkeep.agreement;
