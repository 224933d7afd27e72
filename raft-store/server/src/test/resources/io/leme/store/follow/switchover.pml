/*
 * A planned promotion never lets two clusters take writes, and loses no acknowledged write.
 *
 * Clusters 1 and 2 follow cluster 0, which may follow cluster 1 after that has taken over. Each
 * cluster is reduced to its committed state. A leader may pause or fail between any two steps, and
 * goes on after it was deposed. A request to raise or remove a fence may arrive at any later time,
 * and any number of times. Snapshots and forced promotions are left out.
 * A new leader may finish an attempt here or abort it. The code always aborts it.
 */
#include "../model.pml"

PARAMETER(followers, 1);
PARAMETER(attempts, 2);    /* of all clusters together; at most 4 */
PARAMETER(leaders, 1);     /* sessions that run at once, in any clusters; at most 2 */
PARAMETER(writes, 1);
PARAMETER(grants, 0);      /* changes that no watch shows */
PARAMETER(switch_back, 0); /* whether cluster 0 is a Leme with --follow */
PARAMETER(called, 3);      /* the cluster in which a client calls a lagging member; 3 for none */

VARIANT(follower_takes_writes);
VARIANT(follower_takes_fence);
VARIANT(attempts_share_fence);
VARIANT(followers_share_fence);
VARIANT(removes_before_abort);
VARIANT(promotes_any_attempt);
VARIANT(ignores_other_fences);
VARIANT(ignores_missing_fence);
VARIANT(revision_before_fence);
VARIANT(revision_before_alarms);
VARIANT(no_drain);
VARIANT(no_last_poll);
VARIANT(copy_of_any_session);
VARIANT(ignores_promotion_count);
/* A member that takes its cluster for a standby asks only the source. */
VARIANT(no_own_read_index);
/* A member does not notice that its read index has brought a demotion. */
VARIANT(routes_before_read_index);
VARIANT(answers_before_applying);
VARIANT(resends_unanswered_write);
/* Known limit: an operator disarms the fence. */
VARIANT(fence_disarmed);
/* Known limit: a client reads from a fenced cluster, directly or through another standby. */
VARIANT(reads_behind_fence);

PROPERTY(one_cluster_takes_writes);
PROPERTY(not_all_clusters_follow);
PROPERTY(acknowledged_writes_stay);
PROPERTY(reads_see_answered_writes);
PROPERTY(writes_apply_once);

mtype = { independent, following, promoting };
mtype = { idle, connected, raised, checked, measured, polled, drained };
mtype = { reading, asking, writing, awaiting };

/* FollowState; `independent` stands for NONE and PROMOTED. */
mtype phase[3] = { independent, following, following };
byte attempt[3], promotions[3];
/* What a member of the cluster may still report of its last promotion */
byte won_attempt[3], won_promotions[3];
/* With one writer there is one history, so counts stand for the contents. */
byte revision[3], leases[3];
byte written, granted;
short fences[3];
byte ended[3];      /* the fences of the attempts up to this one may be removed */
byte session_of[2]; /* the cluster that accepts a leader's commands, as a set */

#define SOURCE(c) ((c) == 0 -> 1 : 0)
#define FIRST_BIT(c) (followers_share_fence -> 0 : 4 * (c))
#define FENCE(c, n) ONLY(FIRST_BIT(c) + (attempts_share_fence -> 0 : (n) - 1))
#define HAS_OTHER_FENCE(c) ((fences[SOURCE(c)] & ~(15 << FIRST_BIT(c))) != 0)
/* CommandAdmission */
#define TAKES_WRITES(c) ((phase[c] == independent || follower_takes_writes) && fences[c] == 0)
#define TAKES_FENCE(c) (phase[c] == independent || follower_takes_fence)
#define HAS_ALL(c) (!TAKES_WRITES(c) || (revision[c] == written && leases[c] == granted))

#define RAISE(c, n) fences[SOURCE(c)] = fences[SOURCE(c)] | FENCE(c, n)
#define LATE_REQUESTS(n) \
    :: d_step { n <= attempt[c] && TAKES_FENCE(SOURCE(c)) -> RAISE(c, n) } \
    :: d_step { n <= (removes_before_abort -> attempt[c] : ended[c]) -> \
            fences[SOURCE(c)] = fences[SOURCE(c)] & ~FENCE(c, n) }

inline end_sessions() {
    session_of[0] = session_of[0] & ~ONLY(c);
    session_of[1] = session_of[1] & ~ONLY(c)
}

proctype cluster(byte c) {
    do
    :: d_step { TAKES_WRITES(c) && written < writes -> written++; revision[c]++ }
    :: d_step { TAKES_WRITES(c) && granted < grants -> granted++; leases[c]++ }
    :: d_step { phase[c] != independent && revision[c] < revision[SOURCE(c)] -> revision[c]++ }
    :: d_step { /* Promotion.promote */
            phase[c] == following && attempt[0] + attempt[1] + attempt[2] < attempts ->
            phase[c] = promoting; attempt[c]++
        }
    :: d_step { /* An abort: by an operator, a timeout or a failed check */
            phase[c] == promoting -> phase[c] = following; ended[c] = attempt[c]
        }
    LATE_REQUESTS(1)
    LATE_REQUESTS(2)
    LATE_REQUESTS(3)
    LATE_REQUESTS(4)
    :: d_step { /* FollowSession.demote */
            switch_back && phase[c] == independent && won_attempt[SOURCE(c)] != 0 &&
                (fences[c] & FENCE(SOURCE(c), won_attempt[SOURCE(c)])) != 0 &&
                (won_promotions[SOURCE(c)] > promotions[c] || ignores_promotion_count) ->
            phase[c] = following; promotions[c] = won_promotions[SOURCE(c)];
            fences[c] = 0; ended[c] = attempt[c];
            end_sessions()
        }
    :: d_step { fence_disarmed -> fences[c] = 0 }
    od
}

#define CONNECT(n) \
    :: d_step { step == idle && n <= followers && phase[n] != independent -> \
            c = n; end_sessions(); session_of[me] = ONLY(c); step = connected }

proctype leader(byte me) {
    mtype step = idle;
    byte c, own_attempt, last, seen_leases;
    do
    CONNECT(0)
    CONNECT(1)
    CONNECT(2)
    :: d_step { step = idle; session_of[me] = 0; c = 0; own_attempt = 0; last = 0; seen_leases = 0 }

    /* Switchover */
    :: d_step {
            step == connected && own_attempt == 0 && phase[c] == promoting && session_of[me] != 0 ->
            own_attempt = attempt[c];
            last = (revision_before_fence -> revision[SOURCE(c)] : 0)
        }
    :: d_step {
            step == connected && own_attempt != 0 && TAKES_FENCE(SOURCE(c)) ->
            RAISE(c, own_attempt); step = raised;
            last = (revision_before_alarms -> revision[SOURCE(c)] : last)
        }
    :: d_step {
            step == raised && (!HAS_OTHER_FENCE(c) || ignores_other_fences) &&
                ((fences[SOURCE(c)] & FENCE(c, own_attempt)) != 0 || ignores_missing_fence) ->
            step = checked
        }
    :: d_step {
            step == checked ->
            last = (revision_before_fence || revision_before_alarms -> last : revision[SOURCE(c)]);
            step = (grants == 0 || no_last_poll -> drained : measured)
        }
    :: d_step { /* FollowExecutor compares the state and the revision. */
            step == drained && phase[c] == promoting && session_of[me] != 0 &&
                (attempt[c] == own_attempt || promotes_any_attempt) &&
                (revision[c] == last || no_drain) ->
            phase[c] = independent; promotions[c]++;
            won_attempt[c] = attempt[c]; won_promotions[c] = promotions[c]
        }

    /* MetadataPoller, regularly and once more behind the fence */
    :: d_step {
            grants > 0 && (step == measured || (step == connected && own_attempt == 0)) ->
            seen_leases = leases[SOURCE(c)]; step = polled
        }
    :: d_step {
            step == polled && phase[c] != independent &&
                (session_of[me] != 0 || copy_of_any_session) ->
            leases[c] = seen_leases; seen_leases = 0;
            step = (own_attempt == 0 -> connected : drained)
        }
    od
}

inline catch_up() {
    follows = phase[called] != independent;
    applied = revision[called]
}

inline excuse_if(fenced) {
    expected = (fenced && !reads_behind_fence -> 0 : expected)
}

/*
 * CallRouter. A write that is served locally is one of `cluster`. Holding writes during a promotion
 * only saves round trips, so they are sent in any phase.
 */
proctype member() {
    mtype call = idle;
    bool follows = called != 0, took_effect;
    byte applied, awaited, expected;
    do
    :: d_step { catch_up() }
    :: d_step { call = idle; took_effect = false; awaited = 0; expected = 0 }

    :: d_step { call == idle -> call = reading; expected = written }
    :: d_step { /* Follower.sourceReadIndex */
            call == reading ->
            if
            :: follows && no_own_read_index -> call = asking
            :: !follows && routes_before_read_index -> catch_up(); call = awaiting
            :: else -> catch_up(); call = (follows -> asking : awaiting)
            fi;
            excuse_if(fences[called] != 0)
        }
    :: d_step { /* A source that has become a standby waits for its own source. */
            call == asking && (phase[SOURCE(called)] == independent ||
                revision[SOURCE(called)] == revision[SOURCE(SOURCE(called))]) ->
            awaited = revision[SOURCE(called)]; call = awaiting;
            excuse_if(HAS_OTHER_FENCE(called))
        }

    :: d_step { call == idle && follows -> call = writing }
    :: d_step { /* A write that the source refuses is sent again. */
            call == writing && (!took_effect || resends_unanswered_write) &&
                TAKES_WRITES(SOURCE(called)) && written < writes ->
            CHECK(writes_apply_once, !took_effect);
            took_effect = true; written++; revision[SOURCE(called)]++;
            awaited = revision[SOURCE(called)]; expected = written
        }
    :: d_step { call == writing && took_effect -> call = awaiting; took_effect = false }

    :: d_step { /* After a write, this is a serializable read at the same member. */
            call == awaiting && (applied >= awaited || answers_before_applying) ->
            CHECK(reads_see_answered_writes, applied >= expected)
        }
    od
}

init {
    atomic {
        run cluster(0); run cluster(1); run leader(0);
        if :: followers > 1 -> run cluster(2) :: else fi;
        if :: leaders > 1 -> run leader(1) :: else fi;
        if :: called <= followers -> run member() :: else fi
    }
    do
    :: d_step {
            CHECK(one_cluster_takes_writes, TAKES_WRITES(0) + TAKES_WRITES(1) + TAKES_WRITES(2) <= 1);
            CHECK(acknowledged_writes_stay, HAS_ALL(0) && HAS_ALL(1) && HAS_ALL(2));
            CHECK(not_all_clusters_follow,
                phase[0] == independent || phase[1] == independent || phase[2] == independent)
        }
    od
}
