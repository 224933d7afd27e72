package io.leme.store.conformance.fault;

import static io.leme.store.conformance.process.Space.alarms;
import static io.leme.store.conformance.process.Space.disarm;
import static io.leme.store.conformance.process.Space.forgetAll;
import static io.leme.store.conformance.process.Space.isFull;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.Space;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.PutResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class QuotaTest {
    private static final long QUOTA = 64L << 20;

    @Test
    void aFullStoreRefusesGrowthAndTakesItAgainWhenThereIsSpace() {
        var plan = ClusterPlan.of(Program.subject(), 1).withFlags("--quota-backend-bytes=" + QUOTA);
        try (Cluster cluster = Cluster.start(plan, "quota")) {
            Member member = cluster.member(0);
            Eventually.eventually("the quota is used up", () -> isFull(putLarge(member)));
            Eventually.eventually(
                    "the alarm is raised", () -> alarms(member).getAlarmsCount() == 1);
            assertThat(member.status().orFail().getErrorsList().toString()).contains("NOSPACE");
            assertThat(member.status().orFail().getDbSizeQuota()).isEqualTo(QUOTA);

            makeSpace(member);
            assertThat(isFull(putLarge(member))).as("until somebody ends the alarm").isTrue();
            disarm(member);

            assertThat(putLarge(member).isAnswered()).isTrue();
        }
    }

    @Test
    void withAutoDisarmAFullStoreTakesGrowthAgainByItself() {
        var plan =
                ClusterPlan.of(Program.LEME, 1)
                        .withFlags("--quota-backend-bytes=" + QUOTA, "--auto-disarm");
        try (Cluster cluster = Cluster.start(plan, "auto-disarm")) {
            Member member = cluster.member(0);
            Eventually.eventually("the quota is used up", () -> isFull(putLarge(member)));
            Eventually.eventually(
                    "the alarm is raised", () -> alarms(member).getAlarmsCount() == 1);

            forgetAll(member);

            Eventually.eventually("growth is taken again", () -> putLarge(member).isAnswered());
            Eventually.eventually(
                    "the alarm has ended", () -> alarms(member).getAlarmsCount() == 0);
        }
    }

    private static void makeSpace(Member member) {
        forgetAll(member);
        Eventually.eventually(
                "the space is given back",
                () -> {
                    Space.defragment(member).orFail();
                    return member.status().orFail().getDbSize() < QUOTA / 2;
                });
    }

    private static CallOutcome<PutResponse> putLarge(Member member) {
        return Space.putLarge(member, "large");
    }
}
