package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Very many leases end in the same second. A new leader gives every lease its full time again, so
/// that all of them begin anew together when the leadership moves.
@Tag("process")
@Tag("cluster")
@EnabledIfSystemProperty(
        named = "leme.leases",
        matches = "\\d+",
        disabledReason = "takes minutes: -Dleme.leases=100000")
class LeaseStormTest {
    private static final int LEASES = Integer.getInteger("leme.leases", 0);
    private static final long TTL_SECONDS = Long.getLong("leme.leases.ttl", 120);
    private static final Duration BOUND = Duration.ofSeconds(120 + TTL_SECONDS);
    private static final int LEASES_PER_TERM = 10_000;
    private static final int AT_ONCE = 64;
    private static final int KEYS_IN_TXN = 100;

    /// If puts had to wait for the storm to pass, there would be one.
    private static final int PUTS_BETWEEN = 10;

    private static final ByteString KEYS = ByteString.copyFromUtf8("leased/");
    private static final ByteString AFTER_KEYS = ByteString.copyFromUtf8("leased0");

    @Test
    void putsGoOnWhileAllLeasesEndAtOnce() throws Exception {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.subject(), 3), "lease-storm")) {
            Member leader = cluster.awaitLeader();
            // Each move renews the earlier leases, which would otherwise expire on a slow machine.
            for (int first = 1; first <= LEASES; first += LEASES_PER_TERM) {
                int last = Math.min(first + LEASES_PER_TERM - 1, LEASES);
                grant(leader, first, last);
                attach(leader, first, last);
                leader = Members.moveLeader(cluster);
            }
            Member asked = cluster.others(leader).getFirst();

            Eventually.eventually(BOUND, "the first leases end", () -> count(asked) < LEASES);
            assertThat(putsUntilAllHaveEnded(asked)).isGreaterThan(PUTS_BETWEEN);
            Members.assertSame(cluster.members());
        }
    }

    private static void grant(Member member, int first, int last)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            var grants =
                    LongStream.rangeClosed(first, last)
                            .mapToObj(lease -> threads.submit(() -> grant(member, lease)))
                            .toList();
            for (var grant : grants) {
                grant.get();
            }
        }
    }

    private static void grant(Member member, long lease) {
        var request = LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS).build();
        var answer = member.client().settle(LeaseGrpc.getLeaseGrantMethod(), request);
        if (!answer.failedWith("lease already exists")) {
            answer.orFail();
        }
    }

    private static void attach(Member member, int first, int last) {
        for (int from = first; from <= last; from += KEYS_IN_TXN) {
            var txn = TxnRequest.newBuilder();
            for (int i = from; i < Math.min(from + KEYS_IN_TXN, last + 1); i++) {
                var put =
                        PutRequest.newBuilder()
                                .setKey(KEYS.concat(ByteString.copyFromUtf8("" + i)))
                                .setLease(i);
                txn.addSuccessBuilder().setRequestPut(put);
            }
            member.client().settle(KVGrpc.getTxnMethod(), txn.build()).orFail();
        }
    }

    /// How many puts were answered, one after the other, while there were leases that had yet to
    /// end.
    private static int putsUntilAllHaveEnded(Member member) {
        int puts = 0;
        while (count(member) > 0) {
            Puts.put(member, "between", "" + puts);
            puts++;
        }
        return puts;
    }

    private static long count(Member member) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(KEYS)
                        .setRangeEnd(AFTER_KEYS)
                        .setCountOnly(true)
                        .build();
        return member.client().settle(KVGrpc.getRangeMethod(), request).orFail().getCount();
    }
}
