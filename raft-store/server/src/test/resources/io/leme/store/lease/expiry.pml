/*
 * A lease never expires within its time to live after the client has sent a renewal that succeeds.
 *
 * Two members lead in turn, and either may be paused at any point while time goes on. The log is
 * reduced to what Raft guarantees: a new leader is ready when it has applied every earlier entry
 * that will ever be committed, and only the latest leader can confirm its leadership.
 */
#include "../model.pml"

PARAMETER(elections, 2);
PARAMETER(ttl, 2); /* in ticks */

/* An expiry has its effect in an entry of any term. */
VARIANT(expiry_of_any_term);
VARIANT(renews_unconfirmed);
/* A new leader goes by the deadlines that it has. */
VARIANT(keeps_deadlines);
/* A member that no longer leads renews a lease whose expiry it has proposed. */
VARIANT(deposed_forgets_expiry);
/* Known limit, as in etcd: a client revokes the lease and grants its id again. */
VARIANT(id_granted_again);

PROPERTY(no_lease_expires_early);

byte term = 1;
byte leads_in[2] = { 1, 0 }; /* what Ratis believes; 0 for a follower */
bool logged;                 /* the log has an expiry that will have its effect, if committed */
bool expired;

/* LeaseClock */
byte leading_term[2] = { 1, 0 };
byte left[2];
bool proposed[2], removed[2];
byte sent_in[2]; /* the term that an expiry on its way to the log names */

/* The renewal in progress, and the ticks for which the client may count on the lease */
mtype = { none, arrived, confirmed };
mtype renewal = none;
byte renewing, asked_for, promised;

/* LeaseClock.renew */
#define IS_REFUSED(m) (removed[m] || (leading_term[m] != 0 -> proposed[m] || left[m] == 0 \
    : proposed[m] && !deposed_forgets_expiry))
#define LESS(ticks) ticks = MAX(ticks, 1) - 1

inline commit_expiry() {
    logged = false;
    expired = true;
    CHECK(no_lease_expires_early, promised == 0)
}

inline take_over() {
    term++;
    leads_in[me] = term;
    removed[me] = expired
}

proctype member(byte me) {
    do
    :: d_step { term <= elections -> logged = false; take_over() }
    :: d_step { term <= elections && logged -> commit_expiry(); take_over() }
    :: leads_in[me] = 0
    :: d_step { /* RatisLeadership.refresh: LeaseClock.deposed, or LeaseClock.elected */
            leading_term[me] != leads_in[me] ->
            leading_term[me] = leads_in[me];
            if
            :: leads_in[me] != 0 -> proposed[me] = false; left[me] = (keeps_deadlines -> left[me] : ttl)
            :: else
            fi
        }
    :: d_step { /* LeaseClock.expireDue, which repeats a proposal that has failed */
            leading_term[me] != 0 && left[me] == 0 && !removed[me] ->
            proposed[me] = true;
            sent_in[me] = leading_term[me]
        }
    :: d_step { /* It reaches the latest leader. EntryExecutor.expire compares the terms. */
            sent_in[me] != 0 ->
            logged = logged || sent_in[me] == term || expiry_of_any_term;
            sent_in[me] = 0
        }
    :: d_step { expired -> removed[me] = true }

    :: d_step { /* LeaseRenewalBatcher.renewHere */
            renewal == none ->
            renewal = arrived; renewing = me; asked_for = ttl;
            left[me] = (IS_REFUSED(me) -> left[me] : ttl)
        }
    :: d_step {
            renewal == arrived && renewing == me && leads_in[me] != 0 &&
                (leads_in[me] == term || renews_unconfirmed) -> renewal = confirmed
        }
    :: d_step {
            renewal == confirmed && renewing == me && !IS_REFUSED(me) ->
            left[me] = ttl;
            promised = MAX(promised, asked_for);
            CHECK(no_lease_expires_early, !expired || promised == 0)
        }
    od
}

init {
    atomic { run member(0); run member(1) }
    do
    :: d_step { LESS(left[0]); LESS(left[1]); LESS(asked_for); LESS(promised) }
    :: d_step { logged -> commit_expiry() }
    :: d_step { renewal = none; renewing = 0; asked_for = 0 }
    :: d_step {
            id_granted_again && !expired && !logged ->
            proposed[0] = false; proposed[1] = false; left[0] = ttl; left[1] = ttl; promised = ttl
        }
    od
}
