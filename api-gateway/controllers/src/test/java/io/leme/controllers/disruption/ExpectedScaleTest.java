package io.leme.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExpectedScaleTest extends ClusterFixture {
    @Test
    void aCustomControllerCountsOnceWithTheReplicasOfItsScale() {
        var scale = scaleOfWidgets("{metadata: {name: w, uid: '1'}, spec: {replicas: 5}}");

        assertThat(scale.of(List.of(podOf("Widget"), podOf("Widget")))).isEqualTo(5);
    }

    @Test
    void aScaleOfAnotherObjectOfTheSameNameDoesNotCount() {
        var scale = scaleOfWidgets("{metadata: {name: w, uid: '2'}, spec: {replicas: 5}}");

        assertThatThrownBy(() -> scale.of(List.of(podOf("Widget"))))
                .hasMessage("found no controllers for pod \"p\"");
        assertThatThrownBy(() -> scale.of(List.of(podOf("Gadget"))))
                .hasMessage("no matches for kind \"Gadget\" in version \"example.com/v1\"");
    }

    private ExpectedScale scaleOfWidgets(String scale) {
        return new ExpectedScale(
                run(_ -> {}).scalableWorkloads(), new ApiClient(new WidgetScale(yaml(scale))));
    }

    private static KubeObject podOf(String kind) {
        ObjectNode pod = ApiKind.POD.newObject("default", "p");
        pod.withArray("/metadata/ownerReferences")
                .add(new OwnerReference("example.com/v1", kind, "w", "1").asController());
        return new KubeObject(ApiKind.POD, pod);
    }

    /// An API that has only the scale subresource of one widget.
    private record WidgetScale(ObjectNode scale) implements ApiTransport {
        private static final ApiKind WIDGET = ApiKind.v1("example.com", "Widget", "widgets");

        @Override
        public ObjectNode send(ApiRequest request) {
            assertThat(request)
                    .isEqualTo(
                            new ApiRequest.Get(
                                    WIDGET, new NamespacedName("default", "w"), "scale"));
            return scale;
        }

        @Override
        public Optional<ApiKind> discover(String apiVersion, String kind) {
            return Optional.of(WIDGET).filter(served -> served.kind().equals(kind));
        }

        @Override
        public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void watch(ApiKind kind, long resourceVersion, WatchListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
