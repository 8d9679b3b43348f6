/// Where the bytes and the changes of a cluster are.
///
/// [LevelUsage] adds up keys and bytes by level, and [FolderSpaceUsage] their history too.
/// [LargestKeys] finds the largest keys and [ChangeCounts] those that change most often.
/// [Latencies] sums up how long calls take. All of them need little memory, however many keys there
/// are.
package kv.client.usage;
