package io.leme.store.conformance.fault;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import io.leme.wire.top.TopGrpc;
import io.leme.wire.top.TopRequest;
import io.leme.wire.top.TopResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One member tells the traffic of all.
@Tag("process")
@Tag("cluster")
class ClusterTopTest {
    @Test
    void theTrafficOfAllMembersIsAddedAndASilentOneIsNamed() {
        assumeTrue(Program.subject() == Program.LEME);
        Cluster cluster = SharedCluster.of(Program.subject());
        Member asked = cluster.awaitLeader();
        assertEventually(() -> {
            top(asked);
            for (int i = 0; i < 3; i++) {
                Puts.put(cluster.member(i), "top/" + i, "", Duration.ofSeconds(10)).orFail();
            }
            assertThat(top(asked).getWrites().getPrefixesList())
                    .extracting(row -> row.getPrefix().toStringUtf8())
                    .containsExactlyInAnyOrder("top/0", "top/1", "top/2");
        });

        Member silent = cluster.others(asked).getFirst();
        long id = silent.status().orFail().getHeader().getMemberId();
        silent.pause();
        try {
            assertThat(top(asked).getMissingMembersList()).contains(id);
        } finally {
            silent.resume();
        }
    }

    private static TopResponse top(Member member) {
        var request = TopRequest.newBuilder().setPrefix(ByteString.copyFromUtf8("top/")).build();
        return member.client().call(TopGrpc.getTopMethod(), request).orFail();
    }
}
