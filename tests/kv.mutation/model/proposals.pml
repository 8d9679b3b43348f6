/*
 * How a member forwards and repeats proposals, and how a Lock call cleans up. docs/internals/consensus.md
 * has the rules in words, and ModelTest runs this model with Spin.
 *
 * Raft is taken as correct: there is one log, and an entry is in it only if it will be committed.
 * An entry that a deposed leader has appended in vain counts as a lost message. A term begins with
 * its first entry. Each call runs at a member of its own, which learns late of all this. All calls
 * have the same lease, so each may be the retry of another. The member may be kvd or etcd.
 *
 * What is checked:
 *   1. No proposal is in the log twice.
 *   2. A write that is lost after its client has given up does not take effect later.
 *   3. No clean-up removes a key that a call is granted. If a call runs at an etcd member, the
 *      first attempt of a clean-up is exempt, because etcd has that fault itself.
 */

/* The guards. -DWITHOUT=NAME removes one, which must give a counterexample. */
#define APPEND_ONLY_IN_TERM 1
#define REPEAT_ONLY_WITH_TERM 2
#define REPEAT_ONLY_AFTER_APPLY 3
#define NO_REPEAT_AFTER_SNAPSHOT 4
#define QUEUE_ONLY_ONCE 5
#define DROP_GIVEN_UP 6
#define NO_REPEAT_OF_CLEAN_UP 7
#define CLAIM_ADOPTED_KEY 8
#define CLAIM_ONLY_UNCHANGED_KEY 9
#define REMOVE_ONLY_OWN_WRITE 10
#define ADOPTER_SPARES_FIRST_KEY 11
#define FIRST_AT_CREATION_STAYS 12
#define CLAIM_AT_TURN 13

#ifndef WITHOUT
#define WITHOUT 0
#endif
#define has(guard) (WITHOUT != guard)

/* The tag of a message that any leader may append, or pass on to the next one. */
#define NO_TERM 0

mtype = { ENTER, CLAIM, WAIT, CLEAN_UP, DONE };

byte term = 1;
bool besideEtcd;
byte startedCalls;
#define allClaim (startedCalls == CALLS && !besideEtcd)

/* The queue of the lock, as of the end of the log. A revision of 0 means that the key is absent. */
bool olderKey = true;
byte revision, createRevision, modRevision;
bool firstAtCreation;
/* Sets of keys, with one bit for each create revision. */
byte granted, removed;

inline deleteKey() {
    createRevision = 0; modRevision = 0; firstAtCreation = false
}

inline putKey() {
    revision++; modRevision = revision; ownWrite = revision
}

/* The transactions of a call, which take effect when they enter the log. */
inline execute() {
    if
    :: step == ENTER ->
        creator = (createRevision == 0); removesFirstKey = creator;
        if
        :: creator -> putKey(); createRevision = revision; firstAtCreation = !olderKey
        :: else -> ownWrite = modRevision
        fi;
        place = createRevision; first = !olderKey; needsClaim = !firstAtCreation
    :: step == CLAIM ->
        needsClaim = has(CLAIM_ONLY_UNCHANGED_KEY) && modRevision != ownWrite;
        if
        :: !needsClaim && createRevision != 0 ->
            putKey(); first = !olderKey; removesFirstKey = olderKey && allClaim
        :: else
        fi
    :: step == CLEAN_UP ->
        if
        :: createRevision != 0 && (etcd
                || (modRevision == ownWrite || !has(REMOVE_ONLY_OWN_WRITE))
                && (removesFirstKey || olderKey || !has(ADOPTER_SPARES_FIRST_KEY))) ->
            removed = removed | ((besideEtcd && !repeated -> 0 : 1) << createRevision);
            deleteKey()
        :: else
        fi
    fi;
    assert((granted & removed) == 0)
}

/* Ends the present proposal, and makes the next one unless the call waits or is done. */
inline begin(next) {
    step = next; queued = (next != WAIT && next != DONE);
    sentTerm = 0; repeatable = false; repeated = false; lostAfterCancel = false;
    entryTerm = 0; entryAhead = false
}

inline grant() {
    granted = granted | (1 << place);
    assert((granted & removed) == 0);
    begin(DONE)
}

inline grantOrWait() {
    if
    :: first -> grant()
    :: else -> begin(WAIT)
    fi
}

/* QueuedCall: the member has applied the call's entry. */
inline onResult() {
    if
    :: step == CLEAN_UP -> begin(DONE)
    :: step != CLEAN_UP && cancelled ->
        if
        :: step == ENTER && !etcd && !(creator && first && has(FIRST_AT_CREATION_STAYS)) ->
            begin(CLEAN_UP)
        :: step == CLAIM && !needsClaim -> begin(CLEAN_UP)
        :: else -> begin(DONE)
        fi
    :: step == ENTER && !cancelled ->
        if
        :: !creator && needsClaim && !etcd && has(CLAIM_ADOPTED_KEY) -> begin(CLAIM)
        :: else -> grantOrWait()
        fi
    :: step == CLAIM && !cancelled ->
        if
        :: needsClaim -> begin(ENTER)
        :: else -> grantOrWait()
        fi
    fi
}

/* WaitingProposals: what was sent in a term before this one is lost. */
inline repeatLost(laterTerm) {
    if
    :: repeatable && sentTerm < laterTerm && (step != CLEAN_UP || !has(NO_REPEAT_OF_CLEAN_UP)
            || allClaim) ->
        queued++; repeated = true;
        repeatable = !has(QUEUE_ONLY_ONCE)
    :: else
    fi
}

/* ProposalFlow: with a term if the leader is kvd and its stream is connected. */
inline forward() {
    sentTerm = knownTerm;
    if
    :: !etcd -> underWay[knownTerm]++; repeatable = true
    :: underWay[NO_TERM]++; repeatable = !etcd && !has(REPEAT_ONLY_WITH_TERM)
    fi
}

/* The message with this tag is lost, or reaches the leader. */
inline deliver(tag) {
    underWay[tag]--;
    if
    :: tag == NO_TERM || tag == term || !has(APPEND_ONLY_IN_TERM) ->
        assert(entryTerm == 0);
        assert(!lostAfterCancel);
        entryTerm = term; entryAhead = true;
        execute()
    :: lostAfterCancel = lostAfterCancel ||
            cancelled && step != CLEAN_UP && (tag == NO_TERM || tag == sentTerm)
    fi
}

active [CALLS] proctype call() {
    /* The member. */
    bool etcd;
    byte knownTerm = 1, appliedTerm = 1;
    /* The call. It compares `ownWrite` in its next transaction. */
    mtype step;
    bool cancelled, creator, removesFirstKey, first, needsClaim;
    byte place, ownWrite;
    /* Its present proposal. `entryAhead`: the member has yet to apply its entry. */
    byte queued, sentTerm, entryTerm;
    byte underWay[TERMS + 1];
    bool repeatable, repeated, lostAfterCancel, entryAhead;

    atomic {
        if
        :: etcd = true; besideEtcd = true
        :: skip
        fi;
        startedCalls++;
        begin(ENTER)
    }
end:
    do
    :: atomic { queued > 0 ->
            queued--;
            if
            :: cancelled && step != CLEAN_UP && has(DROP_GIVEN_UP)
            :: else -> forward()
            fi }
    :: atomic { underWay[NO_TERM] > 0 -> deliver(NO_TERM) }
    :: atomic { underWay[1] > 0 -> deliver(1) }
#if TERMS > 1
    :: atomic { underWay[2] > 0 -> deliver(2) }
#endif
#if TERMS > 2
    :: atomic { underWay[3] > 0 -> deliver(3) }
#endif
    /* The member hears from a new leader. */
    :: atomic { step != DONE && knownTerm < term ->
            knownTerm++;
            if
            :: !has(REPEAT_ONLY_AFTER_APPLY) -> repeatLost(knownTerm)
            :: else
            fi }
    /* It applies the log in order: its own entry comes before the first one of a later term. */
    :: atomic { entryAhead && entryTerm == appliedTerm -> onResult() }
    :: atomic { step != DONE && appliedTerm < knownTerm &&
                !(entryAhead && entryTerm == appliedTerm) ->
            appliedTerm++;
            repeatLost(appliedTerm) }
    /* It installs a snapshot, so it never sees the entries so far. */
    :: atomic { sentTerm != 0 ->
            entryAhead = false;
            repeatable = repeatable && !has(NO_REPEAT_AFTER_SNAPSHOT) }
    /* It reads that the key is first, or has lost its place. */
    :: atomic { step == WAIT && createRevision == place && !olderKey ->
            if
            :: modRevision != ownWrite && !etcd && has(CLAIM_AT_TURN) ->
                ownWrite = modRevision; removesFirstKey = false; begin(CLAIM)
            :: else -> grant()
            fi }
    :: atomic { step == WAIT && createRevision != place -> begin(DONE) }
    /* It notices that the client has given up. */
    :: atomic { step != DONE && !cancelled ->
            cancelled = true;
            if
            :: step == WAIT -> begin(CLEAN_UP)
            :: else
            fi }
    od
}

/* Elections, the other client, and the release of the lock. */
active proctype environment() {
end:
    do
    :: atomic { term < TERMS -> term++ }
    :: atomic { olderKey -> olderKey = false }
    :: atomic { createRevision == 0 -> olderKey = true }
    :: atomic { granted & (1 << createRevision) -> deleteKey() }
    od
}
