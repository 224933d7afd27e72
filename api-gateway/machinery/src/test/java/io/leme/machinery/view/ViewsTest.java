package io.leme.machinery.view;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.NamespacedName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewsTest {

    @Test
    void constantsAreSpeltAsInTheApi() {
        assertThat(ApiEnum.texts(ServiceType.values()))
                .containsExactly("ClusterIP", "NodePort", "LoadBalancer", "ExternalName");
        assertThat(ApiEnum.texts(VolumeBindingMode.values()))
                .containsExactly("Immediate", "WaitForFirstConsumer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'phase':null}", "{'phase':'failed'}", "{'phase':1}", "[]"})
    void anAbsentOrUnknownPhaseIsNoneOfTheConstants(String status) throws Exception {
        var pod = new PodView(json("{'status':" + status + "}"));

        assertThat(PodPhase.values()).noneMatch(pod::is);
        assertThat(ApiEnum.of(PodPhase.class, pod.status().path("phase"))).isEmpty();
        assertThat(pod.isActive()).isTrue();
    }

    @Test
    void onlyInitContainersThatAlwaysRestartRunBesideTheContainers() throws Exception {
        JsonNode spec =
                json(
                        """
                        {'initContainers': [{'name': 'once'},
                           {'name': 'side', 'restartPolicy': 'Always'}],
                         'containers': [{'name': 'main'}],
                         'ephemeralContainers': [{'name': 'debug'}]}
                        """);

        assertThat(ContainerView.running(spec).map(ContainerView::name))
                .containsExactly("main", "side");
    }

    @Test
    void theClaimOfAnEphemeralVolumeIsNamedAfterItsPod() throws Exception {
        JsonNode pod =
                json(
                        """
                        {'metadata': {'name': 'web'}, 'spec': {'volumes': [
                          {'name': 'a', 'ephemeral': {}}, {'name': 'b', 'emptyDir': {}},
                          {'name': 'c', 'persistentVolumeClaim': {'claimName': 'data'}}]}}
                        """);

        assertThat(new PodView(pod).claimNames()).containsExactly("web-a", "data");
    }

    @Test
    void aBoundVolumeDoesNotReferToALaterClaimOfTheSameName() throws Exception {
        var claim = new NamespacedName("n", "c");
        var reserved = new VolumeView(json("{'spec':{'claimRef':{'namespace':'n','name':'c'}}}"));
        var bound =
                new VolumeView(
                        json("{'spec':{'claimRef':{'namespace':'n','name':'c','uid':'1'}}}"));

        assertThat(reserved.refersTo(claim, "2")).isTrue();
        assertThat(bound.refersTo(claim, "1")).isTrue();
        assertThat(bound.refersTo(claim, "2")).isFalse();
    }
}
