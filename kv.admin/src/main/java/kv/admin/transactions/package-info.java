/// The page on which users write a transaction.
///
/// [TransactionsArea] declares its calls. [Draft] is a transaction as the page sends it,
/// [DryRun] finds out what it would do, and [DraftRun] runs it.
package kv.admin.transactions;
