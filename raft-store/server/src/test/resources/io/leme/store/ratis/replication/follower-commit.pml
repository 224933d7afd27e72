/* What a follower commits by itself is in the log of every later leader. */
#include "flush-notices.pml"

proctype member(byte me) {
    byte willing, choice;
    do
    :: replicate()
    :: commit_by_notices()
    :: atomic { d_step { MAY_STAND(me) -> compare_logs(); skip }; elect() }
    od
}

START
