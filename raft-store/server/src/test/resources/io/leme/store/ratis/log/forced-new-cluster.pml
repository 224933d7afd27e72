/*
 * The member that is started with --force-new-cluster (ForcedNewCluster, LogReset). It may crash
 * after each step, and be started with or without the flag. Meanwhile the old cluster goes on, adds
 * a member that the survivor has never heard of, elects leaders, and calls the survivor.
 */
#include "../../model.pml"

PARAMETER(starts, 4);
PARAMETER(old_elections, 4); /* fewer than GENERATION */

/* Entries that the survivor does not know to be committed are dropped. */
VARIANT(replays_only_committed);
VARIANT(no_pending_marker);
VARIANT(no_done_marker);
/* The new cluster begins with the next term, and only the former members are refused. */
VARIANT(no_generations);

PROPERTY(acknowledged_writes_stay);
PROPERTY(state_and_log_agree_on_members);
PROPERTY(a_flag_left_on_splits_nothing);
PROPERTY(the_old_cluster_is_not_followed);

#define GENERATION 10 /* Generations.TERMS */
#define ACKNOWLEDGED 2

/* On the survivor's disk. Its log has two entries, and it knows that the first is committed. */
byte logged = ACKNOWLEDGED, applied = 1;
byte term = 1;
bool state_is_reset, log_is_reset, knows_former;
bool pending, done;

bool flag;
bool has_grown; /* the new cluster has added members, and the flag was on at each start since */
byte started;

/* The old cluster */
byte old_term = 1;
bool stranger_leads;

#define STEP(change) if :: d_step { change } :: goto start fi
#define NEXT_TERM (no_generations -> term + 1 : (term / GENERATION + 1) * GENERATION)
/* RaftCallFilter */
#define IS_REFUSED (old_term / GENERATION < term / GENERATION || (knows_former && !stranger_leads))

active proctype survivor() {
start:
    started < starts;
    started++;
    if
    :: flag = true
    :: flag = false; has_grown = false
    fi;
    if
    :: (pending && !no_pending_marker) || (flag && (!done || no_done_marker)) ->
        CHECK(a_flag_left_on_splits_nothing, !has_grown);
        STEP(pending = true);
        STEP(applied = (replays_only_committed -> applied : MAX(applied, logged))); /* replay */
        STEP(state_is_reset = true);                                  /* SoleMemberReset */
        STEP(knows_former = true);                                    /* restartAfter */
        STEP(term = NEXT_TERM);
        STEP(log_is_reset = true);
        STEP(logged = 0);
        STEP(pending = false; done = true)
    :: else
    fi;
    STEP(done = done && flag);
    CHECK(acknowledged_writes_stay, MAX(applied, logged) == ACKNOWLEDGED);
    CHECK(state_and_log_agree_on_members, state_is_reset == log_is_reset);
    do
    :: log_is_reset && flag -> has_grown = true
    :: d_step { /* The leader of the old cluster calls. */
            !IS_REFUSED && old_term >= term ->
            CHECK(the_old_cluster_is_not_followed, !log_is_reset);
            term = old_term
        }
    :: goto start
    od
}

active proctype old_cluster() {
    do
    :: d_step { old_term <= old_elections -> old_term++; stranger_leads = false }
    :: d_step { old_term <= old_elections -> old_term++; stranger_leads = true }
    od
}
