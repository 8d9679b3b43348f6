/// What a member tells about its prefix quotas: [QuotaMetrics] and [QuotasCall].
///
/// Not here: counting, which is in `kv.store.quota`, and the refusal of writes, which is in
/// `kv.member.service.PrefixQuotaCheck`.
package kv.member.quota;
