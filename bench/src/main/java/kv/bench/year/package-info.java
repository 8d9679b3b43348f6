/// A test for leaks, which puts a cluster through the events of a year in about half an hour.
///
/// [YearRun] follows a [YearCalendar]. The calendar counts work, not time, so a slow machine needs
/// longer and comes to the same verdict. [YearLoad] is what the clients do, and [YearCluster] what
/// the operators do. After each month, [ResourceSampler] adds to the [GrowthTable], in which the
/// [Trend] of each [Quantity] decides. Finally, [DataVerifier] compares the members and the backup
/// with the [LiveFolders].
///
/// The members run unchanged: flags shorten their intervals, and a compaction causes the sync of
/// the storage engine that otherwise comes once a minute. One thread does all the work.
package kv.bench.year;
