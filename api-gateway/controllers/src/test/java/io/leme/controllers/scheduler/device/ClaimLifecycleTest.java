package io.leme.controllers.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.placement.DeviceClaims;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClaimLifecycleTest extends DeviceFixture {
    private static final String FROM_TEMPLATE = "resourceClaimTemplateName: gpu";

    @Test
    void aClaimFromATemplateLivesAsLongAsItsPodRuns() {
        devices("a", "{name: x}");
        pod("first", FROM_TEMPLATE);
        assertThat(events("first"))
                .singleElement()
                .asString()
                .startsWith("FailedResourceClaimCreation: PodResourceClaim gpu: ");

        template();
        pod("second", FROM_TEMPLATE);
        assertThat(names(CLAIM).getFirst()).startsWith("first-gpu-");
        assertThat(List.of(nodeOf("first"), nodeOf("second"))).containsExactly("a", "");

        patchStatus(ApiKind.POD, "first", "phase: Succeeded");
        assertThat(names(CLAIM)).singleElement().asString().startsWith("second-gpu-");
        assertThat(nodeOf("second")).isEqualTo("a");
    }

    @Test
    void podsShareAClaimWhichIsReleasedAfterTheLast() {
        devices("a", "{name: x}");
        devices("b", "{name: x}");
        pod("one", "resourceClaimName: shared");
        pod("two", "resourceClaimName: shared");
        claim("shared", ONE);
        assertThat(nodeOf("one")).isNotEmpty().isEqualTo(nodeOf("two"));

        delete(CLAIM, "shared");
        removePod("one");
        assertThat(DeviceClaims.consumers(get(CLAIM, "shared")).findValuesAsText("name"))
                .containsExactly("two");

        stop();
        removePod("two");
        start();
        assertThat(names(CLAIM)).isEmpty();
    }

    @Test
    void noDeviceIsGivenTwiceWhileWritesAreUnderWayOrAfterARestart() {
        template();
        IntStream.range(0, 4).forEach(i -> pod("web" + i, FROM_TEMPLATE));
        devices("a", "{name: x}, {name: z}");
        stop();
        start();

        assertThat(names(CLAIM).stream().flatMap(claim -> devicesOf(claim).stream()))
                .containsExactlyInAnyOrder("r=x", "r=z");
        assertThat(names(ApiKind.POD).stream().map(this::nodeOf))
                .containsExactlyInAnyOrder("a", "a", "", "");
    }

    @Test
    void aFailedWriteFreesTheDeviceForAnotherPod() {
        podWith("first", ONE);
        podWith("second", ONE);
        intercept(request -> {
            if (request instanceof ApiRequest.Update update
                    && update.kind().equals(CLAIM)
                    && update.name().name().equals("first")) {
                throw ApiErrors.internal("full");
            }
        });

        devices("a", "{name: x}");

        assertThat(whyPending("first")).startsWith("running PreBind plugin \"DynamicResources\": ");
        assertThat(nodeOf("second")).isEqualTo("a");
    }

    @Test
    void aClaimOnANodeThatHasFailedIsAllocatedAnew() {
        var refuses = new AtomicBoolean(true);
        intercept(request -> {
            if (request.subresource().equals("binding") && refuses.get()) {
                throw ApiErrors.internal("full");
            }
        });
        devices("a", "{name: x}");
        podWith("web", ONE);
        patch(ApiKind.NODE, "a", "spec: {unschedulable: true}");
        devices("b", "{name: z}");
        refuses.set(false);

        advanceSeconds(1);

        assertThat(nodeOf("web")).isEqualTo("b");
        assertThat(devicesOf("web")).containsExactly("r=z");
    }

    private void template() {
        create(TEMPLATE, "{metadata: {name: gpu}, spec: {spec: {devices: {%s}}}}".formatted(ONE));
    }
}
