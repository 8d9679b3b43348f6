/// Bugs that are planted into a simulated cluster to show that the checkers detect them.
///
/// [PlantedBug] defines where a bug can change behaviour, always outside of the production code:
/// between the Raft core and its loops, on the disk, in the network and in the services. [Bug]
/// lists the bugs. No setting of the server enables any of them.
///
/// `PlantedBugsTest` reads this table, and tries each bug's seed before it searches for another.
/// `Main bugs BUG MAX-SEEDS` prints the seed and the time; both arguments are optional.
///
/// | Bug | Seed | Detected by |
/// |---|---|---|
/// | `NO_SYNC` | 1 | the log's own check at a start: less is left than was committed |
/// | `SEND_BEFORE_SYNC` | 20 | Raft's own check: a member is told to commit a lost entry |
/// | `VOTE_FORGOTTEN` | 20 | one vote a term |
/// | `EVERY_VOTE_GRANTED` | 2 | one vote a term |
/// | `EVERY_PRE_VOTE_GRANTED` | 1 | votes for complete logs only |
/// | `COMMIT_WITHOUT_QUORUM` | 1 | commits by counting |
/// | `OLD_TERM_COMMITTED` | 1 | commits by counting |
/// | `READ_WITHOUT_INDEX` | 1 | linearizability |
/// | `STALE_SNAPSHOT` | 1 | same log, same data |
/// | `STALE_LEADER_REVOKES` | 1 | lease time: a lease ends early |
/// | `RENEWAL_BEHIND_APPLY` | 3 | renewal in time |
/// | `EXPIRY_BEHIND_APPLY` | 7 | prompt expiry |
/// | `REVOCATION_UNSEEN` | 5 | renewal after revocation |
/// | `APPLY_SKIPPED` | 1 | state machine safety |
/// | `WRONG_VALUE` | 1 | watch order |
/// | `RULES_GUESSED` | 1 | same log, same data |
/// | `APPLIED_TWICE` | 1 | state machine safety: a write is repeated |
/// | `REPEATED_WITHOUT_TERM` | 1 | state machine safety: a write is repeated |
/// | `GIVEN_UP_PROPOSED` | 1 | what is given up is not proposed |
/// | `CLEAN_UP_OVERTAKES_RETRY` | 3 | one holder |
/// | `REPLAY_OVERTAKES_COMPACTION` | 3 | memory of a replay |
/// | `COMPACTION_OVERTAKES_WATCHER` | 1 | prompt watchers |
/// | `EVENT_LOST_AT_COMPACTION` | 2 | watch order |
package kv.simulation.plant;
