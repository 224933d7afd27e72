package io.leme.gateway.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.telemetry.Samples;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.audit.AuditLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The audit annotations and the metrics of webhooks. They are those of kube-apiserver 1.37.
class WebhookReportsTest extends WebhookFixture {
    private static final String METRIC = "apiserver_admission_webhook_";
    private static final String MUTATION = "mutation.webhook.admission.k8s.io/round_";

    private static final String REFUSAL = "{'status':{'code':409},'auditAnnotations':{'why':'no'}}";

    @Test
    void eachCallIsAnnotatedAndCounted() {
        var withPatches = new AuditAnnotations(AuditLevel.REQUEST);
        var plain = new AuditAnnotations(AuditLevel.METADATA);
        server.serve("/first", (_, response) -> response.put("allowed", true));
        server.serve(
                "/patch",
                (_, response) ->
                        ReviewServer.patch(
                                response, "[{'path':'/data', 'op':'add','value':{'k':'<'}}]"));
        server.serve("/deny", (_, response) -> response.setAll(tree(REFUSAL)));
        mutating.put("m", webhooks("first", "patch"));
        validating.put("v", webhooks("first", "deny"));
        for (AuditAnnotations audit : List.of(withPatches, plain)) {
            assertThatThrownBy(() ->
                            audit.around(() -> create("configmaps", "{'metadata':{'name':'a'}}")))
                    .hasMessageContaining("\"deny\" denied");
        }

        String call = "{\"configuration\":\"m\",\"webhook\":\"";
        assertThat(plain.toMap())
                .isEqualTo(
                        Map.of(
                                "deny/why",
                                "no",
                                MUTATION + "0_index_0",
                                call + "first\",\"mutated\":false}",
                                MUTATION + "0_index_1",
                                call + "patch\",\"mutated\":true}",
                                MUTATION + "1_index_0",
                                call + "first\",\"mutated\":false}"));
        assertThat(withPatches.toMap())
                .containsEntry(
                        "patch.webhook.admission.k8s.io/round_0_index_1",
                        call
                                + """
                                patch","patch":[{"op":"add","path":"/data",\
                                "value":{"k":"\\u003c"}}],\
                                "patchType":"JSONPatch"}\
                                """);
        assertCounted(new Samples(metrics.scrape()));
    }

    private static void assertCounted(Samples samples) {
        assertThat(samples.sum(METRIC + "request_total", "name=first", "type=admit", "code=200"))
                .isEqualTo(4);
        assertThat(
                        samples.sum(
                                METRIC + "rejection_count",
                                "name=deny",
                                "error_type=no_error",
                                "rejection_code=409"))
                .isEqualTo(2);
        assertThat(
                        samples.sum(
                                METRIC + "admission_duration_seconds_count",
                                "rejected=true",
                                "operation=CREATE"))
                .isEqualTo(2);
    }

    private ObjectNode webhooks(String... names) {
        return tree(
                Stream.of(names)
                        .map(name ->
                                """
                                {'name':'%s','admissionReviewVersions':['v1'],
                                 'reinvocationPolicy':'IfNeeded',
                                 'clientConfig':{'url':'%s'},
                                 'rules':[{'apiGroups':[''],'apiVersions':['v1'],
                                 'operations':['*'],'resources':['configmaps']}]}
                                """
                                        .formatted(name, server.url("/" + name)))
                        .collect(Collectors.joining(",", "{'webhooks':[", "]}")));
    }
}
