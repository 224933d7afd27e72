/*
 * A read index covers every entry that any member had committed when the read began, and so every
 * write that was answered. One read is followed at a time.
 */
#include "../replication/flush-notices.pml"

/* The read index leaves out what followers may have committed by themselves. */
VARIANT(commit_index_only);
/* The leader answers without a round, as Ratis does for an index that was confirmed before. */
VARIANT(no_round);
/* A follower's request confirms the leadership whatever term it names. */
VARIANT(request_of_any_term);
/* A follower's request confirms the leadership however many voters there are. */
VARIANT(request_without_quorum);

PROPERTY(reads_see_answered_writes);

/* A follower's request on its way */
byte needed, asking, asked_in;
/* A round that began with a stale index */
byte round_term, confirmed;

/* LeaderTerm.readIndex */
#define READ_INDEX(m) (commit_index_only -> commit[m] : MAX(commit[m], noticed[term[m]]))
#define IS_IDLE (needed == 0 && round_term == 0)

proctype member(byte me) {
    byte willing, choice;
    do
    :: replicate()
    :: commit_by_notices()
    :: atomic { d_step { MAY_STAND(me) -> compare_logs(); skip }; elect() }

    :: d_step { /* RatisReadIndex.readIndex */
            IS_IDLE && !LEADS(me) && leaders != 0 ->
            needed = committed; asking = me; asked_in = term[me]
        }
    :: d_step { /* LeadershipConfirmation.confirmFor */
            needed != 0 && IS_READY(me) && (term[me] == asked_in || request_of_any_term) &&
                (IS_QUORUM(ONLY(me) | ONLY(asking), last[me]) || request_without_quorum) ->
            CHECK(reads_see_answered_writes, HAS(READ_INDEX(me), needed))
        }
    :: d_step { /* LeadershipConfirmation.confirmAsOnlyVoter */
            IS_READY(me) && IS_QUORUM(ONLY(me), last[me]) ->
            CHECK(reads_see_answered_writes, HAS(commit[me], committed))
        }
    :: d_step { /* LeadershipConfirmation.begin */
            IS_IDLE && IS_READY(me) && !HAS(READ_INDEX(me), committed) ->
            round_term = term[me]; confirmed = ONLY(me)
        }
    :: d_step { /* ConfirmationRound.replied: to a message that was sent after the round began */
            term[me] == round_term && !IN(me, confirmed) -> confirmed = confirmed | ONLY(me)
        }
    :: d_step { /* LeadershipConfirmation.replied */
            LEADS(me) && term[me] == round_term && (IS_QUORUM(confirmed, last[me]) || no_round) ->
            CHECK(reads_see_answered_writes, false)
        }
    od
}

START
