/*
 * Votes while the members change (LearnerVote). They are safe, and wherever the leader is lost, any
 * members that are a quorum of the configurations in force can elect another.
 */
#include "../raft.pml"

/* As in Ratis, a member that does not know of its own vote refuses. */
VARIANT(learner_refuses);
/* As in Ratis, a candidate that the voter does not know is refused. */
VARIANT(unknown_candidate_refused);
/* A member that joins or leaves compares its whole log, although it cannot stand. */
VARIANT(whole_log_counts);
/* A member that leaves an odd number of voters defends no more than one that leaves an even one. */
VARIANT(any_number_of_voters);

PROPERTY(a_quorum_can_elect);

hidden byte defended, up, candidate, electable, in_force;
hidden byte votes_for[MEMBERS];

#define IS_FULL_VOTER(m, e) IN(m, entry[e].now & entry[e].before)
#define IS_LEAVING(m, e) IN(m, entry[e].before & ~entry[e].now)

/* DefendedEntry, for a member that knows of as few commits as it may. */
inline find_defended(voter) {
    defended = last[voter];
    do
    :: defended == 0 || IS_FULL_VOTER(voter, last[voter]) || whole_log_counts -> break
    :: else ->
        if
        :: HAS(last[voter], defended) && entry[defended].config == defended ->
            if
            :: IS_FULL_VOTER(voter, defended) -> break
            :: IS_LEAVING(voter, defended) && size[entry[defended].before] % 2 && !any_number_of_voters ->
                defended = (HAS(committed, defended) -> defended : last[voter]);
                break
            :: else
            fi
        :: else
        fi;
        defended--
    od;
    skip
}

/* LearnerVote, and VoteContext of Ratis */
inline ask_for_votes(c) {
    votes_for[c] = ONLY(c);
    for (i : 0 .. members - 1) {
        find_defended(i);
        if
        :: learner_refuses && !IN(i, entry[last[i]].now | entry[last[i]].before) -> j = false
        :: else ->
            j = (IN(c, entry[last[i]].now) -> !IS_AHEAD(defended, last[c])
                : IS_AHEAD(last[c], defended) && !unknown_candidate_refused)
        fi;
        votes_for[c] = votes_for[c] | (j << i)
    }
}

/* Only full voters are sure to stand: Ratis has one that joins wait for the stable configuration. */
inline check_that_quorums_can_elect() {
    for (candidate : 0 .. members - 1) { ask_for_votes(candidate) }
    for (up : 1 .. ONLY(members) - 1) {
        in_force = IS_QUORUM(up, committed);
        electable = false;
        for (i : 0 .. members - 1) {
            in_force = in_force && (!HAS(last[i], committed) || IS_QUORUM(up, last[i]));
            electable = electable ||
                (IN(i, up) && IS_FULL_VOTER(i, last[i]) && WINS(i, votes_for[i] & up))
        }
        CHECK(a_quorum_can_elect, electable || !in_force)
    }
}

proctype member(byte me) {
    byte willing, choice;
    do
    :: replicate()
    :: atomic { d_step { MAY_STAND(me) -> ask_for_votes(me); willing = votes_for[me] }; elect() }
    :: d_step { me == 0 && leaders == 0 -> check_that_quorums_can_elect(); skip }
    od
}

START
