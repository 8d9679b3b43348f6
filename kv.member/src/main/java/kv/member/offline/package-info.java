/// The state of a stopped member, for the tools: its storage engine, and on top of it the entries
/// of its log that the engine lacks after a crash. Nothing is written to the data directory.
///
/// Read [StoppedMemberState][kv.member.offline.StoppedMemberState] first. `LogReplay` applies the
/// entries with the code of a running member, and `OverlayEngine` keeps their changes in memory.
/// [EngineReplay][kv.member.offline.EngineReplay] applies them to a real engine instead, for a
/// restore. [TrialReplay][kv.member.offline.TrialReplay] tells whether entries lead to an engine's
/// data.
///
/// Not here: opening the engine (kv.member.storage), reading a damaged log (kv.store.wal), and the
/// commands (kv.daemon).
package kv.member.offline;
