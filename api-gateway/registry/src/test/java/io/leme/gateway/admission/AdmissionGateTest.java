package io.leme.gateway.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AdmissionGateTest extends AdmissionFixture {
    private static final String MAP = "{'metadata':{'name':'a'}}";

    @Test
    void nothingOfAClientIsAdmittedBeforeTheCachesAreFilled() {
        ApiObject old = create("configmaps", MAP);
        var gate = new AdmissionGate(Duration.ZERO);
        use(gate);
        var exec =
                new AdmissionRequest(
                        AdmissionRequest.Operation.CONNECT,
                        new GroupVersionResource("", "v1", "pods"),
                        new GroupVersionKind("", "v1", "PodExecOptions"),
                        "default",
                        "a",
                        "exec",
                        tree("{}"),
                        null,
                        anna.requester(),
                        false,
                        _ -> {},
                        JsonNodeFactory.instance::objectNode);
        List<Runnable> requests =
                List.of(
                        () -> create("secrets", MAP),
                        () -> create("validatingwebhookconfigurations", MAP),
                        () ->
                                find("configmaps")
                                        .patch(
                                                anna,
                                                old.name(),
                                                "",
                                                ObjectNode::deepCopy,
                                                WriteOptions.DEFAULT),
                        () -> new AdmissionChain(List.of(gate)).connect(exec),
                        () ->
                                find("configmaps")
                                        .delete(
                                                RequestContext.ofController("any"),
                                                old.name(),
                                                ApiDeleteOptions.DEFAULT));

        requests.forEach(each ->
                assertThatThrownBy(each::run)
                        .isInstanceOfSatisfying(
                                ApiException.class,
                                failure -> assertThat(failure.status().code()).isEqualTo(429)));
        assertThat(gate.isOpen()).isFalse();

        gate.openWhen(() -> true);
        requests.forEach(Runnable::run);
    }

    @Test
    void theGatewayAndThoseWhoChangePoliciesDoNotWait() {
        use(new AdmissionGate(Duration.ZERO));
        assertThatThrownBy(() -> create("configmaps", MAP)).hasMessageContaining("not yet ready");

        create(find("configmaps"), MAP);
        create(
                "mutatingadmissionpolicybindings",
                "{'metadata':{'name':'b'},'spec':{'policyName':'p'}}");
        delete("mutatingadmissionpolicybindings", "b");
    }

    @Test
    void aRequestWaitsForTheCaches() {
        var gate = new AdmissionGate(Duration.ofMinutes(1));
        var checks = new AtomicInteger();
        gate.openWhen(() -> checks.incrementAndGet() > 3);
        use(gate);

        create("configmaps", MAP);

        assertThat(checks).hasValue(4);
    }
}
