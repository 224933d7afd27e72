package io.leme.controllers.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class StandbyTest extends ClusterFixture {
    private static final String LEASE = "kube-system/kube-scheduler";

    private final List<ControllerContext> terms = new CopyOnWriteArrayList<>();

    @Test
    void theComponentStandsByWhileItsCounterpartRenewsTheLease() {
        standBy();
        assertThat(isWorking()).isTrue();

        createLease(clock.instant());
        for (int i = 0; i < 5; i++) {
            assertThat(isWorking()).isFalse();
            advanceSeconds(14);
            patch(
                    ApiKind.LEASE,
                    LEASE,
                    "spec: {renewTime: '%s'}"
                            .formatted(KubernetesTime.microseconds(clock.instant())));
        }

        advanceSeconds(14);
        assertThat(isWorking()).isFalse();
        advanceSeconds(1);
        assertThat(isWorking()).isTrue();
        assertThat(terms).hasSize(2);
    }

    @Test
    void aReleasedLeaseIsTakenOverAtOnceAndLeftFree() {
        createLease(clock.instant());
        standBy();
        assertThat(terms).isEmpty();

        patch(ApiKind.LEASE, LEASE, "spec: {holderIdentity: ''}");

        assertThat(isWorking()).isTrue();
        assertThat(get(ApiKind.LEASE, LEASE).spec().path("holderIdentity").asText()).isEmpty();
    }

    @Test
    void aSimulationDoesNotWaitForALeaseThatExpiredBeforeItsStart() {
        createLease(clock.instant().minusSeconds(3600));

        run(context ->
                Standby.register(
                        context, "kube-scheduler", Standby.FirstRenewal.AS_WRITTEN, terms::add));

        assertThat(isWorking()).isTrue();
    }

    @Test
    void aCounterpartWhoseClockIsBehindStillGetsItsTurn() {
        standBy();
        createLease(clock.instant().minusSeconds(3600));

        assertThat(isWorking()).isFalse();
    }

    @Test
    void neitherSkippedTimeNorAStepOfTheClockExpiresTheLease() {
        createLease(clock.instant());
        standBy();
        clock.skip(Duration.ofDays(1));
        stepTimeOfDay(Duration.ofDays(1));

        assertThat(isWorking()).isFalse();
    }

    @Test
    void theComponentEndsWithTheProcess() {
        standBy().close();

        assertThat(terms).singleElement().matches(ControllerContext::isStopped);
    }

    @Test
    void aStartWithAClockThatIsAheadWaitsForAWholeLease() {
        createLease(clock.instant());
        stepTimeOfDay(Duration.ofDays(730));

        standBy();

        advanceSeconds(14);
        assertThat(terms).isEmpty();
        advanceSeconds(1);
        assertThat(isWorking()).isTrue();
    }

    private ControllerContext standBy() {
        return run(context ->
                Standby.register(
                        context, "kube-scheduler", Standby.FirstRenewal.START, terms::add));
    }

    private boolean isWorking() {
        return terms.stream().anyMatch(term -> !term.isStopped());
    }

    private void createLease(Instant renewed) {
        create(
                ApiKind.LEASE,
                """
                metadata: {name: kube-scheduler, namespace: kube-system}
                spec: {holderIdentity: other, leaseDurationSeconds: 15, renewTime: '%s'}
                """
                        .formatted(KubernetesTime.microseconds(renewed)));
    }
}
