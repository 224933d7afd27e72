package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class QuotaIsolationTest extends FailingAdmissionFixture {
    private static final String QUOTA = "{'metadata':{'name':'q'},'spec':{'hard':{'pods':'1'}}}";

    @Test
    void aRecalculationThatHangsHoldsUpNoOtherNamespace() {
        Resource quotas = resource("", "resourcequotas");
        createIn(quotas, "default", QUOTA);
        var hangs = new AtomicBoolean();
        var answer = new CompletableFuture<Boolean>();
        admitWith(request -> {
            if (request.namespace().equals("default")) {
                hangs.set(true);
                answer.join();
            }
        });

        try (var controller =
                new ResourceQuotaController(
                        () -> admitted, new QuotaFences(stores), () -> NOW, () -> 0)) {
            controller.start();
            eventually(hangs::get);
            ApiObject other = createIn(quotas, "kube-public", QUOTA);

            eventually(() -> quotas.get(other.name(), "").tree().path("status").has("used"));
        } finally {
            answer.complete(true);
        }
    }

    @Test
    void theUsageOfAKindThatIsNotServedYetIsNotLowered() {
        LaggingDefinitions.establishBoats(catalog);
        Resource quotas = resource("", "resourcequotas");
        String boats = "{'count/boats.a.example':'1'}";
        ApiObject quota = create(quotas, "{'metadata':{'name':'q'},'spec':{'hard':" + boats + "}}");
        mergePatch(quotas, quota.name(), "status", "{'status':{'used':" + boats + "}}");
        var reconciler =
                new ResourceQuotaReconciler(() -> catalog, new QuotaFences(stores), () -> NOW);

        reconciler.recalculate("default");
        reconciler.recalculate("default");

        assertThat(quotas.get(quota.name(), "").tree().at("/status/used")).isEqualTo(tree(boats));
    }
}
