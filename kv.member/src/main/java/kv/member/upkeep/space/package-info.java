/// `--auto-compaction-mode space`: keeps as much history as fits.
///
/// [SpaceMode] connects the parts. Members report their quota in `/version` on the peer port, as
/// they do their memory, and the fullest of each kind ([Fill]) counts. When it is nearly used, the
/// leader's [SpaceSchedule] weighs the history in the key index, and takes the room to be used in
/// proportion to these weights. So it needs no records of its own, and a new leader decides at
/// once.
///
/// An engine may need a minute to release the space of a compaction, and does not tell when it has.
/// In that time another compaction follows only if the writes since then have taken half as much as
/// is still free, and it removes at most twice as much as they have added. Followers note the
/// compactions too, so this holds after a change of the leader.
///
/// Each member clears only the alarm that it has raised itself ([OwnAlarm]). A member that is
/// silent or reports no quota holds nothing up, because it raises its own alarm if it has no room.
///
/// Not here: the proposal of a compaction (kv.member.upkeep), the weights (kv.store.mvcc), and
/// raising the alarm (kv.member.service).
package kv.member.upkeep.space;
