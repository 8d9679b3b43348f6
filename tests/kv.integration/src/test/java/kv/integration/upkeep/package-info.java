/// Tests how a server limits its disk space and memory: automatic compaction, the quota with its
/// alarm, and large responses. Each starts one member of the linked image.
package kv.integration.upkeep;
