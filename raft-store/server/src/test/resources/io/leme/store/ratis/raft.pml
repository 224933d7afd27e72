/*
 * Raft as Ratis runs it, for the models that add Leme's rules.
 *
 * Entries are numbered in the order of their creation, and each knows the entries before it. So a
 * log is the number of its last entry. What a leader has appended may reach a member of its term
 * at any later time, and acknowledgements are never forgotten: that covers lost, late and repeated
 * messages. An election is one step. A follower takes an entry, syncs it and acknowledges it in one
 * step, while a leader sends entries before they are on its own disk.
 *
 * At the start member 0 leads in term 1, and all have entry 1. Members without a vote are learners.
 */
#include "../model.pml"

PARAMETER(members, 3);   /* at most MEMBERS */
PARAMETER(voters, 3);    /* at the start */
PARAMETER(elections, 2); /* these three create at most ENTRIES - 2 entries, a change two of them */
PARAMETER(writes, 1);
PARAMETER(changes, 0);
PARAMETER(pairs, 0);     /* the only voter of three members promotes both others at once */

/* The reconciler changes two voters in one step. */
VARIANT(changes_two_voters);
/* As in Ratis, one of such a pair stands before the change is complete. */
VARIANT(pair_stands);

PROPERTY(one_leader_in_a_term);
PROPERTY(leaders_have_what_is_committed);

#define MEMBERS 5
#define ENTRIES 12

typedef Entry {
    short log;   /* this entry and those before it */
    byte made;   /* its term */
    byte config; /* the last of these entries that is a configuration, with its two halves: */
    byte now;
    byte before; /* the same as now, unless the configuration is joint */
    byte stored  /* who has acknowledged it in its term; its leader when it is on that one's disk */
}

Entry entry[ENTRIES];
byte entries;
byte terms;
byte sent[ENTRIES]; /* the log of the leader of each term */
byte committed;     /* the last entry that any member has committed */
byte written, changed;

byte term[MEMBERS], last[MEMBERS];
byte leaders;
byte flushed[MEMBERS], commit[MEMBERS]; /* of leaders; commit is 0 until the first one */

hidden byte size[32];    /* of a set of members */
hidden byte first[4096]; /* the first of a set of entries */
hidden short i, j;

#define LEADS(m) IN(m, leaders)
#define IS_READY(m) (commit[m] != 0)
#define HAS(log_end, e) IN(e, entry[log_end].log)
#define NEXT(log_end, of) first[entry[of].log & ~entry[log_end].log]
#define IS_JOINT(e) (entry[e].now != entry[e].before)
#define IS_MAJORITY(set, of) (2 * size[(set) & (of)] > size[of])
#define IS_QUORUM(set, e) (IS_MAJORITY(set, entry[e].now) && IS_MAJORITY(set, entry[e].before))
#define IS_AHEAD(a, b) (entry[a].made * ENTRIES + (a) > entry[b].made * ENTRIES + (b))
/* The leader's last configuration is stable and committed. */
#define IS_SETTLED(m) (entry[last[m]].config <= commit[m] && !IS_JOINT(last[m]))
/* The first entry of the leader's term that it has not committed. */
#define UNCOMMITTED(m) (IS_READY(m) -> NEXT(commit[m], last[m]) : entry[last[m]].config)
/* LeaderElection of Ratis: the only voter needs no votes while it adds a second one. */
#define WINS(m, votes) (IS_QUORUM(votes, last[m]) || \
    (entry[last[m]].before == ONLY(m) && size[entry[last[m]].now] == 2))

inline append(is_config, new_now, new_before) {
    entries++;
    entry[entries].log = entry[last[me]].log | ONLY(entries);
    entry[entries].made = term[me];
    entry[entries].config = (is_config -> entries : entry[last[me]].config);
    entry[entries].now = new_now;
    entry[entries].before = new_before;
    last[me] = entries;
    sent[term[me]] = entries
}

inline step_down(m) {
    leaders = leaders & ~ONLY(m);
    flushed[m] = 0;
    commit[m] = 0
}

inline commit_up_to(e) {
    CHECK(leaders_have_what_is_committed,
          HAS(sent[terms], e) && (HAS(e, committed) || HAS(committed, e)));
    committed = MAX(committed, e)
}

/* The steps of a member between elections. */
inline replicate() {
    if
    :: d_step { term[me] < terms -> term[me]++; step_down(me) }
    :: d_step { /* A follower takes the next entry, which may replace others. */
            !LEADS(me) && !HAS(last[me], sent[term[me]]) && term[me] > 0 ->
            i = NEXT(last[me], sent[term[me]]);
            last[me] = i;
            entry[i].stored = entry[i].stored | (entry[i].made == term[me] -> ONLY(me) : 0)
        }
    :: d_step { /* A leader crashes, or steps down. */
            LEADS(me) -> last[me] = flushed[me]; step_down(me)
        }
    :: d_step {
            LEADS(me) && flushed[me] != last[me] ->
            i = NEXT(flushed[me], last[me]);
            flushed[me] = i;
            entry[i].stored = entry[i].stored | ONLY(me)
        }
    :: d_step { /* CommitRule, and LeaderStateImpl of Ratis */
            LEADS(me) && commit[me] != last[me] && IN(me, entry[UNCOMMITTED(me)].stored) &&
                IS_QUORUM(entry[UNCOMMITTED(me)].stored, last[me]) ->
            commit[me] = UNCOMMITTED(me);
            commit_up_to(commit[me])
        }
    :: d_step {
            IS_READY(me) && written < writes ->
            written++;
            append(false, entry[last[me]].now, entry[last[me]].before)
        }
    :: atomic { /* RaftMembershipReconciler: one other member gets its vote, or loses it. */
            IS_READY(me) && changed < changes && IS_SETTLED(me) ->
            do
            :: choice + 1 < (me == members - 1 -> me : members) -> choice++
            :: choice != me -> break
            od;
            d_step {
                j = changes_two_voters || (pairs && entry[last[me]].now == ONLY(me));
                i = (j -> (ONLY(members) - 1) & ~ONLY(me) : ONLY(choice));
                changed++;
                append(true, entry[last[me]].now ^ i, entry[last[me]].now);
                choice = 0
            }
        }
    :: d_step {
            IS_JOINT(last[me]) && entry[last[me]].config <= commit[me] ->
            append(true, entry[last[me]].now, entry[last[me]].now)
        }
    fi
}

/* Sets `willing` to those whose log is not ahead of this member's. */
inline compare_logs() {
    for (i : 0 .. members - 1) {
        willing = willing | (IS_AHEAD(last[i], last[me]) -> 0 : ONLY(i))
    }
}

/* Tries each part of `willing` as the members whose votes arrive. */
inline elect() {
    choice = willing;
    do
    :: d_step { choice != 0 -> choice = (choice - 1) & willing }
    :: choice == 0 -> break
    :: d_step { IN(me, choice) && WINS(me, choice) -> take_over(); choice = 0 }; break
    od;
    willing = 0
}

inline take_over() {
    CHECK(leaders_have_what_is_committed, HAS(last[me], committed));
    j = 0;
    for (i : 0 .. members - 1) {
        if
        :: IN(i, choice) -> j = MAX(j, term[i]); term[i] = terms + 1; step_down(i)
        :: else
        fi
    }
    CHECK(one_leader_in_a_term, j == terms);
    terms++;
    leaders = leaders | ONLY(me);
    flushed[me] = last[me];
    /* Ratis begins a term with the new half of the configuration, committed or not. */
    append(true, entry[last[me]].now, entry[last[me]].now)
}

/* VoterPair */
#define JOINS_AS_PAIR(m, e) \
    (size[entry[e].now] == 3 && size[entry[e].before] == 1 && !IN(m, entry[e].before))
#define MAY_STAND(m) (terms <= elections && !LEADS(m) && IN(m, entry[last[m]].now) && \
    (pair_stands || !JOINS_AS_PAIR(m, last[m])))

inline found_cluster() {
    for (i : 0 .. ONLY(MEMBERS) - 1) { size[i] = SIZE(i) }
    for (i : 2 .. ONLY(ENTRIES) - 1) { first[i] = (i % 2 -> 0 : first[i / 2] + 1) }
    for (i : 0 .. members - 1) { term[i] = 1; last[i] = 1 }
    entries = 1; terms = 1; sent[1] = 1; committed = 1;
    entry[1].log = ONLY(1); entry[1].made = 1; entry[1].config = 1;
    entry[1].now = ONLY(voters) - 1; entry[1].before = entry[1].now;
    leaders = ONLY(0); flushed[0] = 1; commit[0] = 1
}

/* Starts the process `member` of the model for each member. */
#define START init { byte m; atomic { d_step { found_cluster(); skip }; \
    for (m : 0 .. members - 1) { run member(m) } } }
