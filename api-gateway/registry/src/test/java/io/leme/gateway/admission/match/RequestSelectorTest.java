package io.leme.gateway.admission.match;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.AdmissionRequest.Operation;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestSelectorTest extends AdmissionFixture {
    private static final String ANY = "'apiGroups':['*'],'apiVersions':['*'],'operations':['*']";
    private static final String UNLABELLED =
            "'objectSelector':{'matchExpressions':[{'key':'a','operator':'DoesNotExist'}]}";

    @Test
    void aPatternNamesResourcesAndSubresources() {
        Map<String, List<String>> matched =
                Map.of(
                        "*", List.of(""),
                        "pods", List.of(""),
                        "pods/*", List.of("", "exec", "status"),
                        "*/exec", List.of("exec"),
                        "*/*", List.of("", "exec", "status"),
                        "nodes/*", List.of());

        matched.forEach((pattern, expected) ->
                assertThat(List.of("", "exec", "status"))
                        .filteredOn(each -> matches(ANY, pattern, "", Operation.CREATE, each))
                        .isEqualTo(expected));
    }

    @Test
    void everyPartOfARuleHasToMatch() {
        for (String part :
                List.of(
                        "'apiGroups':['apps']",
                        "'apiVersions':['v2']",
                        "'operations':['UPDATE','DELETE']",
                        "'scope':'Cluster'")) {
            assertThat(matches(ANY + "," + part, "*", "", Operation.CREATE, "")).as(part).isFalse();
        }
        assertThat(matches(ANY + ",'scope':'Namespaced'", "*", "", Operation.CREATE, "")).isTrue();
    }

    @Test
    void anObjectSelectorSeesTheOldObjectButNoOptionsOfAConnection() {
        assertThat(matches(ANY, "*/*", UNLABELLED, Operation.CREATE, "")).isTrue();
        assertThat(matches(ANY, "*/*", UNLABELLED, Operation.DELETE, "")).isTrue();
        assertThat(matches(ANY, "*/*", UNLABELLED, Operation.CONNECT, "exec")).isFalse();
        assertThat(matches(ANY, "*/*", "", Operation.CONNECT, "exec")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Equivalent, v1 v2, '', v2",
        "Equivalent, v1, '', v1",
        "Equivalent, v1, status, v1",
        "Equivalent, v3, '',",
        "Exact, v1, '',",
        "Exact, v1, status,",
        "Exact, v1 v2, status, v2"
    })
    void theVersionOfTheRequestIsPreferredToAnEquivalentOne(
            String policy, String versions, String subresource, @Nullable String shown) {
        ObjectNode holder = tree("{'matchPolicy':'" + policy + "'}");
        for (String each : versions.split(" ", -1)) {
            String rule = "{%s,'apiVersions':['%s'],'resources':['*/*']}".formatted(ANY, each);
            holder.withArrayProperty("rules").add(tree(rule));
        }
        var request =
                new AdmissionRequest(
                        Operation.UPDATE,
                        new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers"),
                        new GroupVersionKind("autoscaling", "v2", "HorizontalPodAutoscaler"),
                        "default",
                        "a",
                        subresource,
                        tree("{}"),
                        tree("{}"),
                        anna.requester(),
                        false,
                        _ -> {},
                        JsonNodeFactory.instance::objectNode);

        var type =
                RequestSelector.of(holder.path("rules"), holder.path("none"), holder)
                        .match(request, types, lookup);

        assertThat(type.map(each -> each.kind().version())).isEqualTo(Optional.ofNullable(shown));
    }

    private boolean matches(
            String rule,
            String resources,
            String selectors,
            Operation operation,
            String subresource) {
        ObjectNode holder = tree("{" + selectors + "}");
        holder.putArray("rules").add(tree("{%s,'resources':['%s']}".formatted(rule, resources)));
        boolean deletes = operation == Operation.DELETE;
        var request =
                new AdmissionRequest(
                        operation,
                        new GroupVersionResource("", "v1", "pods"),
                        new GroupVersionKind("", "v1", "Pod"),
                        "default",
                        "a",
                        subresource,
                        deletes ? null : tree("{}"),
                        deletes ? tree("{}") : null,
                        anna.requester(),
                        false,
                        _ -> {},
                        JsonNodeFactory.instance::objectNode);
        return RequestSelector.of(holder.path("rules"), holder.path("none"), holder)
                .match(request, types, lookup)
                .isPresent();
    }
}
