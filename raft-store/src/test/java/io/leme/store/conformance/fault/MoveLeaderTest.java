package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The leadership goes round while clients write. A transfer that an entry overtakes fails: the
/// successor lacks that entry, and nobody votes for it.
@Tag("process")
class MoveLeaderTest {
    private static final int MOVES = 12;
    private static final int WRITES_BETWEEN = 20;
    private static final Duration ONE_MOVE = Duration.ofMinutes(1);

    @Test
    void everyCallSucceedsUnderWrites() {
        Cluster cluster = SharedCluster.of(Program.subject());
        try (var writers = new Writers(cluster.members())) {
            List<Member> members = cluster.members();
            Member leader = cluster.awaitLeader();
            for (int move = 0; move < MOVES; move++) {
                writers.awaitWrites(WRITES_BETWEEN);
                Member next = members.get((members.indexOf(leader) + 1) % members.size());
                move(leader, next);
                assertThat(next.leads()).isTrue();
                leader = next;
            }
        }
        Members.assertSame(cluster.members());
    }

    private static void move(Member leader, Member next) {
        long target = next.status().orFail().getHeader().getMemberId();
        var request = MoveLeaderRequest.newBuilder().setTargetID(target).build();
        leader.client().call(MaintenanceGrpc.getMoveLeaderMethod(), request, ONE_MOVE).orFail();
    }
}
