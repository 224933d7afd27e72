/*
 * A member loses its disk, and is filled again under its old id (HistoryMarker). Leaders go on
 * counting what it had acknowledged. Nothing that is committed is lost.
 *
 * With `damaged`, it is repaired instead (SelfRepair), and keeps its term. A damaged log leaves it
 * with any beginning of its entries. A damaged state is replaced by one with all that is committed.
 */
#include "../raft.pml"

PARAMETER(damaged, 0);

/* It cuts its log at the damage, and goes on voting. */
VARIANT(taken_for_torn_write);
/* It deletes its log with a damaged state, and goes on voting. */
VARIANT(drops_log_with_state);
/* It takes a damaged file of term and vote for an empty one (MetadataFile). */
VARIANT(forgets_term);
/* As in Ratis, its vote counts as soon as it has an entry. */
VARIANT(votes_with_any_entry);
/* It votes when it has all that is committed. */
VARIANT(votes_when_caught_up);
/* Known limit: none of those that answer FirstStartCheck knows that it has run before. */
VARIANT(taken_for_new);
/* Known limit: it reaches a leader that it has helped to depose, before that one steps down. */
VARIANT(follows_deposed_leader);

byte lost;      /* the member whose history is LOST, as a set */
byte lost_at;   /* the number of entries at that time */

/* Its publication is a write, and commits every entry before it. */
#define HAS_APPLIED_LATER_WRITE(m) (last[m] > lost_at && HAS(committed, last[m]) \
    && entry[last[m]].config != last[m])
/* LeadershipTransfer: Ratis lets the successor stand if it has the leader's whole log. */
#define IS_HANDED_OVER_TO(m) (term[m] == terms && last[m] == sent[terms] && leaders != 0 \
    && term[first[leaders]] == terms)

proctype member(byte me) {
    byte willing, choice;
    do
    :: replicate()
    :: d_step {
            !damaged && lost_at == 0 && !LEADS(me) ->
            last[me] = 0;
            lost_at = entries;
            lost = (taken_for_new -> 0 : ONLY(me));
            term[me] = (follows_deposed_leader -> 0 : term[me])
        }
    :: atomic { /* LogRepair.dropEntries */
            damaged && lost_at == 0 && !LEADS(me) ->
            do
            :: choice < last[me] -> choice++
            :: choice == 0 || HAS(last[me], choice) -> break
            od;
            d_step {
                last[me] = choice;
                choice = 0;
                lost_at = entries;
                lost = (taken_for_torn_write -> 0 : ONLY(me));
                term[me] = (forgets_term -> 0 : term[me])
            }
        }
    :: d_step { /* RepairSource.fetch. LogInspection keeps a log that continues the new state. */
            damaged && lost_at == 0 && !LEADS(me) ->
            lost_at = entries;
            last[me] = (HAS(last[me], committed) && !drops_log_with_state -> last[me] : committed);
            term[me] = MAX(term[me], entry[committed].made)
        }
    :: d_step { /* MembershipTasks.publish */
            IN(me, lost) && (HAS_APPLIED_LATER_WRITE(me) ||
                (votes_with_any_entry && last[me] != 0) ||
                (votes_when_caught_up && HAS(last[me], committed))) ->
            lost = 0
        }
    :: atomic { /* ElectionTimer, EmptyLogVote.withhold */
            d_step {
                MAY_STAND(me) && (!IN(me, lost) || IS_HANDED_OVER_TO(me)) ->
                compare_logs();
                willing = (willing & ~lost) | ONLY(me)
            };
            elect()
        }
    od
}

START
