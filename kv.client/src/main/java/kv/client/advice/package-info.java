/// What an operator should change, and how: [Advisor] applies all rules to [Evidence] about the
/// cluster and returns an [Advice] for each finding. [ClusterHealth] judges the same evidence for
/// `kvsh status` and the console's overview.
///
/// A rule is a method in [ClusterRules], [StorageRules] or [SecurityRules]. It returns nothing if
/// the evidence that it needs is missing, so an older or another server gets fewer findings, but no
/// wrong ones.
package kv.client.advice;
