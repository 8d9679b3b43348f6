package kv.simulation.plant;

import java.util.List;
import kv.api.service.Services;
import kv.member.Member;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.RaftOutputs;
import kv.member.loop.Loop;
import kv.raft.model.Message;
import kv.simulation.disk.SimulatedDisk;

/// The bugs that can be planted.
public enum Bug {

    /// The log is not synced before an entry is acknowledged.
    NO_SYNC {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public void disk(SimulatedDisk disk) {
                    disk.loseSyncs(".wal");
                }
            };
        }
    },

    /// A member sends acknowledgements and votes before the log write they depend on is durable.
    SEND_BEFORE_SYNC {
        @Override
        public PlantedBug plant() {
            return of(BuggyOutputs::sendsBeforeSync);
        }
    },

    /// After a restart, a member does not know that it has voted.
    VOTE_FORGOTTEN {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public RaftOutputs outputs(RaftOutputs real) {
                    return BuggyOutputs.forgetsVotes(real);
                }

                @Override
                public List<String> flags() {
                    return List.of("--pre-vote=false");
                }
            };
        }
    },

    /// A member grants every vote.
    EVERY_VOTE_GRANTED {
        @Override
        public PlantedBug plant() {
            return of(real -> BuggyOutputs.replaces(real, message ->
                    message instanceof Message.VoteResponse vote
                            ? new Message.VoteResponse(vote.to(), vote.from(), vote.term(), false)
                            : message));
        }
    },

    /// A member grants every pre-vote, whatever its own log contains.
    EVERY_PRE_VOTE_GRANTED {
        @Override
        public PlantedBug plant() {
            return of(real -> BuggyOutputs.replaces(real, message ->
                    message instanceof Message.PreVoteResponse vote && vote.rejected()
                            ? new Message.PreVoteResponse(
                                    vote.to(), vote.from(), vote.term() + 1, false)
                            : message));
        }
    },

    /// A leader reports entries as committed before a quorum holds them.
    COMMIT_WITHOUT_QUORUM {
        @Override
        public PlantedBug plant() {
            return of(real -> BuggyOutputs.replaces(real, message ->
                    message instanceof Message.Append append
                    ? new Message.Append(append.to(), append.from(), append.term(), append.prev(),
                            append.entries(), Math.max(append.commit(), append.lastIndex()))
                    : message));
        }
    },

    /// A leader commits entries of older terms by counting replicas.
    OLD_TERM_COMMITTED {
        @Override
        public PlantedBug plant() {
            OldTermCommits counted = new OldTermCommits();
            return of(counted::spoil);
        }
    },

    /// Reads are served without confirming leadership.
    READ_WITHOUT_INDEX {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public Services services(Services real) {
                    return BuggyServices.readsAnything(real);
                }
            };
        }
    },

    /// A member receives an old snapshot instead of the current one.
    STALE_SNAPSHOT {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                private byte[] first;

                @Override
                public byte[] snapshot(byte[] sent) {
                    first = first == null ? sent : first;
                    return first;
                }
            };
        }
    },

    /// A deposed leader revokes the leases that its own timers let expire.
    STALE_LEADER_REVOKES {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public Loop leases(Member member) {
                    return new DeposedLeaderExpiry(member);
                }
            };
        }
    },

    /// A renewal counts only when the leader has applied all that was committed before.
    RENEWAL_BEHIND_APPLY {
        @Override
        public PlantedBug plant() {
            return new BuggyLeases.RenewalBehindApply();
        }
    },

    /// No lease expires while committed entries wait to be applied.
    EXPIRY_BEHIND_APPLY {
        @Override
        public PlantedBug plant() {
            return new BuggyLeases.ExpiryBehindApply();
        }
    },

    /// The leader notices the revocation of a lease only when it applies it.
    REVOCATION_UNSEEN {
        @Override
        public PlantedBug plant() {
            return of(BuggyLeases::hidesRevocations);
        }
    },

    /// After each start, one entry is not applied.
    APPLY_SKIPPED {
        @Override
        public PlantedBug plant() {
            return of(BuggyOutputs::skipsOne);
        }
    },

    /// A member applies another value than the one in the log.
    WRONG_VALUE {
        @Override
        public PlantedBug plant() {
            return of(BuggyOutputs::appliesWrongValue);
        }
    },

    /// Every second member that starts has a guess of its own about the rules of old entries.
    RULES_GUESSED {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                private int starts;

                @Override
                public void opened(Member member) {
                    if (++starts % 2 == 0) {
                        member.state().cluster().standingRules().assume(ApplyRules.CURRENT);
                    }
                }
            };
        }
    },

    /// A forwarded proposal is sent to the leader twice.
    APPLIED_TWICE {
        @Override
        public PlantedBug plant() {
            return of(BuggyOutputs::forwardsTwice);
        }
    },

    /// A proposal is repeated after a change of the leader, although it was sent without its term.
    REPEATED_WITHOUT_TERM {
        @Override
        public PlantedBug plant() {
            return of(BuggyOutputs::forgetsTerms);
        }
    },

    /// A write is proposed although its client has given up.
    GIVEN_UP_PROPOSED {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public Services services(Services real) {
                    return BuggyServices.ignoresGivingUp(real);
                }
            };
        }
    },

    /// The clean-up of a cancelled `Lock` deletes a key that the client's retry has adopted.
    CLEAN_UP_OVERTAKES_RETRY {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public Services services(Services real) {
                    return BuggyServices.cleansUpBlindly(real);
                }
            };
        }
    },

    /// A member that replays its log adds data while a compaction is unfinished.
    REPLAY_OVERTAKES_COMPACTION {
        @Override
        public PlantedBug plant() {
            return new FixedCompactionPriority(false);
        }
    },

    /// The removal of history never waits for watchers.
    COMPACTION_OVERTAKES_WATCHER {
        @Override
        public PlantedBug plant() {
            return new FixedCompactionPriority(true);
        }
    },

    /// A watcher is not informed when a compaction removes events that it has not received.
    EVENT_LOST_AT_COMPACTION {
        @Override
        public PlantedBug plant() {
            return new PlantedBug() {
                @Override
                public Services services(Services real) {
                    return BuggyServices.skipsCompacted(real);
                }
            };
        }
    };

    /// Creates the bug for one run.
    public abstract PlantedBug plant();

    private interface Spoiling {

        RaftOutputs spoil(RaftOutputs real);
    }

    private static PlantedBug of(Spoiling spoiling) {
        return new PlantedBug() {
            @Override
            public RaftOutputs outputs(RaftOutputs real) {
                return spoiling.spoil(real);
            }
        };
    }
}
