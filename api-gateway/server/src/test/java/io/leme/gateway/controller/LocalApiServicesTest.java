package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalApiServicesTest extends EngineFixture {
    private final Resource apis = resource("apiregistration.k8s.io", "apiservices");

    @Test
    void eachGroupAndVersionHasAnApiServiceWhileItIsServed() {
        Resource custom =
                () ->
                        configMaps
                                .definition()
                                .as(
                                        new GroupVersionResource("custom.example", "v1", "maps"),
                                        new GroupVersionKind("custom.example", "v1", "Map"));
        List<Resource> more = new ArrayList<>(catalog.all());
        more.add(custom);
        try (var services = LocalApiServices.start(catalog)) {
            assertEventually(() ->
                    assertThat(present())
                            .contains("v1.", "v1.apps", "v2.autoscaling")
                            .doesNotContain("v1.apiregistration.k8s.io"));

            services.follow(() -> new ResourceCatalog(more));
            assertEventually(() -> assertThat(present()).contains("v1.custom.example"));

            services.follow(() -> catalog);
            assertEventually(() ->
                    assertThat(present()).doesNotContain("v1.custom.example").contains("v1.apps"));
        }
        assertThat(apis.get(name("", "v1."), "").tree().at("/status/conditions/0/status").asText())
                .isEqualTo("True");
    }

    @Test
    void deletedApiServicesComeBackWithThePrioritiesOfKubernetes() {
        Map<String, String> priorities =
                Map.of("v1.", "18000 1", "v1.apps", "17800 15", "v2.autoscaling", "17500 30");
        try (var _ = LocalApiServices.start(catalog)) {
            priorities.forEach((api, expected) -> {
                assertEventually(() -> assertThat(present()).contains(api));
                var _ = GatewayWrites.delete(apis, name("", api));
                assertEventually(() -> assertThat(present()).contains(api));

                JsonNode spec = apis.get(name("", api), "").tree().path("spec");
                assertThat(spec.get("groupPriorityMinimum") + " " + spec.get("versionPriority"))
                        .isEqualTo(expected);
            });
        }
    }

    @Test
    void aLeftoverIsDeletedUnlessAnAddOnWasAppliedOverIt() {
        String api =
                """
                {'metadata':{'name':'v1.%1$s',
                  'labels':{'kube-aggregator.kubernetes.io/automanaged':'true'}},
                 'spec':{'group':'%1$s','version':'v1',
                  'groupPriorityMinimum':1,'versionPriority':1%2$s}}
                """;
        createIn(apis, "", api.formatted("left.example", ""));
        createIn(apis, "", api.formatted("own.example", ",'service':{'namespace':'a','name':'b'}"));

        try (var services = LocalApiServices.start(catalog)) {
            services.follow(() -> catalog);
            assertEventually(() -> assertThat(present()).doesNotContain("v1.left.example"));
        }

        assertThat(present()).contains("v1.own.example");
    }

    @Test
    void theApiServiceOfADefinitionThatIsNotServedYetStays() {
        LaggingDefinitions.establishBoats(catalog);
        String api =
                """
                {'metadata':{'name':'v1.%1$s',
                   'labels':{'kube-aggregator.kubernetes.io/automanaged':'true'}},
                 'spec':{'group':'%1$s','version':'v1',
                   'groupPriorityMinimum':1,'versionPriority':1}}
                """;
        createIn(apis, "", api.formatted("a.example"));
        createIn(apis, "", api.formatted("left.example"));

        try (var services = LocalApiServices.start(catalog)) {
            services.follow(() -> catalog);
            assertEventually(() -> assertThat(present()).doesNotContain("v1.left.example"));
            // The one worker takes this up after it has ended that round.
            var _ = GatewayWrites.delete(apis, name("", "v1.apps"));
            assertEventually(() -> assertThat(present()).contains("v1.apps"));
        }

        assertThat(present()).contains("v1.a.example");
    }

    private List<String> present() {
        return names(apis.list("", ListOptions.ALL));
    }
}
