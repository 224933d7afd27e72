package io.leme.controllers.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.device.DeviceTaintEvictionController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.placement.DeviceClaims;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceTaintEvictionTest extends DeviceFixture {
    @ParameterizedTest
    @CsvSource({"600, true", "100000000000, false"})
    void aTaintThatIsDatedAheadWaitsForItsTime(long seconds, boolean evicted) {
        devices("a", "{name: x}");
        podWith("web", ONE);

        taintAll(START.plusSeconds(seconds));

        advanceSeconds(599);
        assertThat(get(ApiKind.POD, "web").isTerminating()).isFalse();
        advanceSeconds(1);
        assertThat(get(ApiKind.POD, "web").isTerminating()).isEqualTo(evicted);
    }

    @Test
    void aGeneratedClaimEvictsOnlyItsOwner() {
        devices("a", "{name: x}, {name: z}");
        create(TEMPLATE, "{metadata: {name: one}, spec: {spec: {devices: {" + ONE + "}}}}");
        pod("other", "resourceClaimTemplateName: one");
        String claim = names(CLAIM).getFirst();
        pod("owner", "resourceClaimTemplateName: one");
        stop();
        patch(CLAIM, claim, "metadata: {ownerReferences: null}");
        run(DeviceTaintEvictionController::register);

        taintAll(START);

        assertThat(get(ApiKind.POD, "owner").isTerminating()).isTrue();
        assertThat(get(ApiKind.POD, "other").isTerminating()).isFalse();
    }

    private void taintAll(Instant added) {
        create(
                DeviceClaims.TAINT_RULE,
                """
                metadata: {name: broken}
                spec: {deviceSelector: {}, taint: {key: broken, effect: NoExecute, timeAdded: '%s'}}
                """
                        .formatted(added));
    }
}
