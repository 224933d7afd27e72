/* The rules of commits by followers, for follower-commit.pml and read-index.pml. */
#include "../raft.pml"

VARIANT(notice_before_flush);
VARIANT(notice_to_learners);
VARIANT(notice_with_any_voters);
/* A follower takes an entry that a later leader has sent for one that it has acknowledged. */
VARIANT(notice_of_earlier_term);

byte noticed[ENTRIES];          /* LeaderTerm.noticedIndex of each term */
byte notice[ENTRIES * MEMBERS]; /* the last notice of each term to each member */

#define ON_DISK(m) (notice_before_flush -> last[m] : flushed[m])
#define NOTICE(m) notice[entry[last[m]].made * MEMBERS + m]
#define INFERRED(m) MIN(NOTICE(m), last[m])

inline commit_by_notices() {
    if
    :: d_step { /* CommitRule.sendFlushNotices */
            IS_READY(me) && IS_SETTLED(me) && ON_DISK(me) > MAX(commit[me], noticed[term[me]]) &&
                (size[entry[last[me]].now] <= 3 || notice_with_any_voters) ->
            noticed[term[me]] = ON_DISK(me);
            for (i : 0 .. members - 1) {
                if
                :: i != me && (IN(i, entry[last[me]].now) || notice_to_learners) ->
                    notice[term[me] * MEMBERS + i] = ON_DISK(me)
                :: else
                fi
            }
            skip
        }
    :: d_step { /* FollowerCommit.committed: an entry of its term is one that it has acknowledged. */
            NOTICE(me) != 0 && (entry[last[me]].made == term[me] || notice_of_earlier_term) &&
                !HAS(committed, INFERRED(me)) ->
            j = INFERRED(me);
            commit_up_to(j)
        }
    fi
}
