/*
 * Pre-votes. Member 0 leads, and the first members, which are a quorum, hear it until it dies.
 * The connections of the others break and come back at any time, and so these stand early. No term
 * begins while the leader lives, and once its death has reset the connections, nobody is refused.
 *
 * The last member was removed and does not know it. Logs are left out: none is behind.
 */
#include "../../model.pml"

PARAMETER(voters, 3); /* at most 5 */

VARIANT(no_pre_vote);
/* As in Ratis, a leader that has not read its followers' last replies grants a pre-vote. */
VARIANT(busy_leader_grants);
/* A follower grants a pre-vote although it hears its leader. */
VARIANT(follower_grants);
/* A follower whose connection was reset holds to its leader for a whole timeout. */
VARIANT(reset_ignored);

PROPERTY(a_leader_with_a_quorum_stays);
PROPERTY(a_dead_leader_is_replaced_at_once);

#define LEADER 0
#define LOYAL (voters / 2 + 1)
#define IS_QUORUM(set) (2 * SIZE((set) & (ONLY(voters) - 1)) > voters)

bool leader_lives = true;
bool leader_is_busy;
byte reset;  /* ElectionTimer.leaderDisconnected */
byte silent; /* those that have heard no leader for an election timeout */

/* ElectionTimer.isCurrentLeaderValid, which LearnerVote and VoteContext of Ratis ask */
#define HAS_LEADER(m) (!IN(m, silent) && (!IN(m, reset) || reset_ignored))
/* LeaderPreVote.refuse for the leader */
#define GRANTS(m) (m == LEADER -> leader_lives && leader_is_busy && busy_leader_grants \
    : !HAS_LEADER(m) || follower_grants)
#define MAY_LOSE_LEADER(m) (m >= LOYAL || !leader_lives)

proctype follower(byte me) {
    byte granted; /* not empty while it asks; the answers come one by one */
    byte asked;
    do
    :: d_step { MAY_LOSE_LEADER(me) -> reset = reset | ONLY(me) }
    :: d_step { MAY_LOSE_LEADER(me) -> silent = silent | ONLY(me) }
    :: d_step { /* A message of the leader comes. */
            leader_lives && me < voters ->
            reset = reset & ~ONLY(me); silent = silent & ~ONLY(me); granted = 0; asked = 0
        }
    :: d_step { IN(me, reset | silent) -> granted = ONLY(me); asked = 0 }
    :: d_step {
            granted != 0 && asked < voters ->
            granted = granted | (GRANTS(asked) -> ONLY(asked) : 0); asked++
        }
    :: d_step { /* It begins a term. */
            granted != 0 && (IS_QUORUM(granted) || no_pre_vote) ->
            CHECK(a_leader_with_a_quorum_stays, !leader_lives)
        }
    :: d_step {
            !leader_lives && me < voters && IN(me, reset) ->
            CHECK(a_dead_leader_is_replaced_at_once, GRANTS(me))
        }
    od
}

init {
    byte m;
    atomic { for (m : 1 .. voters) { run follower(m) } }
    do
    :: leader_is_busy = !leader_is_busy
    :: leader_lives = false
    od
}
