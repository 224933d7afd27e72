package io.leme.gateway.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Webhooks that are called for requests to the resource engine.
class AdmissionWebhooksTest extends WebhookFixture {
    private static final String CONFIG_MAPS =
            "'rules':[{'apiGroups':[''],'apiVersions':['v1'],'operations':['*'],"
                    + "'resources':['configmaps']}]";
    private static final String LABELLED =
            "[{'op':'add','path':'/metadata/labels','value':{'hooked':'yes'}}]";

    @Test
    void aWebhookChangesAnObject() {
        server.serve("/", (_, response) -> ReviewServer.patch(response, LABELLED));
        mutateWith(webhook("/", CONFIG_MAPS));

        ApiObject made = create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}");

        assertThat(made.meta().label("hooked")).isEqualTo("yes");
        assertThat(made.tree().at("/data/k").asText()).isEqualTo("v");
        assertThat(made.tree().at("/metadata/managedFields").toString())
                .contains("f:k")
                .doesNotContain("f:hooked");
    }

    @Test
    void aWebhookChangesAnObjectThatIsStoredWithUnpaddedBase64() {
        ApiObject old = create("configmaps", "{'metadata':{'name':'a'},'binaryData':{'b':'YQ'}}");
        server.serve("/", (_, response) -> ReviewServer.patch(response, LABELLED));
        mutateWith(webhook("/", CONFIG_MAPS));

        var written = find("configmaps").update(anna, old.name(), "", old.copy(), DRY_RUN);

        assertThat(written.object().meta().label("hooked")).isEqualTo("yes");
    }

    @Test
    void aWebhookGetsWhatKubernetesSends() {
        server.serve("/", (_, response) -> response.put("allowed", true));
        validateWith(webhook("/", CONFIG_MAPS));

        create("configmaps", "{'metadata':{'name':'a'}}");
        delete("configmaps", "a");

        ObjectNode created = server.requests().getFirst();
        assertThat(created.remove("uid").asText()).hasSize(36);
        assertThat(created.remove("object").at("/metadata/name").asText()).isEqualTo("a");
        assertThat(created)
                .isEqualTo(
                        tree(
                                "{'kind':{'group':'','version':'v1','kind':'ConfigMap'},"
                                        + "'resource':{'group':'','version':'v1',"
                                        + "'resource':'configmaps'},"
                                        + "'requestKind':{'group':'','version':'v1',"
                                        + "'kind':'ConfigMap'},"
                                        + "'requestResource':{'group':'','version':'v1',"
                                        + "'resource':'configmaps'},"
                                        + "'name':'a','namespace':'default','operation':'CREATE',"
                                        + "'userInfo':{'username':'anna','uid':'7',"
                                        + "'groups':['devs']},"
                                        + "'dryRun':false,"
                                        + "'options':{'kind':'CreateOptions',"
                                        + "'apiVersion':'meta.k8s.io/v1',"
                                        + "'fieldValidation':'Warn'},"
                                        + "'oldObject':null}"));
        ObjectNode deleted = server.requests().getLast();
        assertThat(deleted.get("operation").asText()).isEqualTo("DELETE");
        assertThat(deleted.get("object").isNull()).isTrue();
        assertThat(deleted.at("/oldObject/metadata/name").asText()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|400|admission webhook \"/.example.com\" denied the request without explanation",
                "{'reason':'Because'}"
                        + "|400|admission webhook \"/.example.com\" denied the request: Because",
                "{'code':409,'reason':'Conflict','message':'no'}"
                        + "|409|admission webhook \"/.example.com\" denied the request: no"
            })
    void aWebhookRefusesARequest(String status, int code, String message) {
        server.serve(
                "/", (_, response) -> response.put("allowed", false).set("status", tree(status)));
        validateWith(webhook("/", CONFIG_MAPS));

        assertRefused(code, message, () -> create("configmaps", "{'metadata':{'name':'a'}}"));
    }

    @Test
    void allWebhooksAreAskedAtTheSameTimeAndTheFirstRefusalDecides() {
        CountDownLatch both = new CountDownLatch(2);
        for (String path : List.of("/a", "/b")) {
            server.serve(
                    path,
                    (_, response) -> {
                        both.countDown();
                        both.await();
                        response.put("allowed", false).putObject("status").put("message", path);
                    });
        }
        validateWith(webhook("/a", CONFIG_MAPS), webhook("/b", CONFIG_MAPS));

        assertRefused(
                400,
                "admission webhook \"/a.example.com\" denied the request: /a",
                () -> create("configmaps", "{'metadata':{'name':'a'}}"));
    }

    @ParameterizedTest
    @CsvSource({"Fail, false", "Ignore, true"})
    @Tag("slow")
    void theFailurePolicyDecidesAboutAWebhookThatDoesNotAnswerInTime(
            String policy, boolean passes) {
        CountDownLatch never = new CountDownLatch(1);
        server.serve("/", (_, _) -> never.await());
        String webhook =
                webhook("/", CONFIG_MAPS + ",'timeoutSeconds':1,'failurePolicy':'" + policy + "'");
        mutateWith(webhook);

        Runnable create = () -> create("configmaps", "{'metadata':{'name':'a'}}");
        if (passes) {
            create.run();
            assertThat(metrics.scrape()).containsPattern("webhook_fail_open_count.*} 1");
        } else {
            assertRefused(
                    500,
                    "Internal error occurred: failed calling webhook \"/.example.com\": failed to"
                            + " call webhook: Post \""
                            + server.url("/?timeout=1s")
                            + "\": context deadline exceeded",
                    create);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'namespaceSelector':{'matchLabels':{'kubernetes.io/metadata.name':'default'}}|1",
                "'namespaceSelector':{'matchLabels':{'kubernetes.io/metadata.name':'other'}}|0",
                "'objectSelector':{'matchExpressions':[{'key':'team','operator':'Exists'}]}|1",
                "'objectSelector':{'matchExpressions':[{'key':'team',"
                        + "'operator':'DoesNotExist'}]}|0",
                "'matchConditions':[{'name':'m','expression':'object.data.size() == 1'}]|1",
                "'matchConditions':[{'name':'m','expression':"
                        + "'!authorizer.requestResource.check(request.name).allowed()'}]|1",
                "'matchConditions':[{'name':'m','expression':"
                        + "'request.userInfo.groups.size() == 0'}]|0",
                "'matchConditions':[{'name':'m','expression':'object.none == 1'}],"
                        + "'failurePolicy':'Ignore'|0",
                "'matchConditions':[{'name':'m','expression':'object.none == 1'},"
                        + "{'name':'n','expression':'false'}]|0"
            })
    void selectorsAndConditionsDecideWhetherAWebhookIsAsked(String selection, int asked) {
        server.serve("/", (_, response) -> response.put("allowed", true));
        validateWith(webhook("/", CONFIG_MAPS + "," + selection));

        create("configmaps", "{'metadata':{'name':'a','labels':{'team':'x'}},'data':{'k':'v'}}");

        assertThat(server.requests()).hasSize(asked);
    }

    @Test
    void aConditionThatFailsRefusesTheRequest() {
        validateWith(
                webhook(
                        "/",
                        CONFIG_MAPS
                                + ",'matchConditions':[{'name':'m',"
                                + "'expression':'object.none == 1'}]"));

        assertRefused(
                403,
                "configmaps \"a\" is forbidden: expression 'object.none == 1' resulted in error:"
                        + " no such key: none",
                () -> create("configmaps", "{'metadata':{'name':'a'}}"));
    }

    @Test
    void othersSeeWhatAWebhookHasAddedAndEarlierWebhooksAreAskedAgain() {
        AtomicInteger first = new AtomicInteger();
        server.serve(
                "/first",
                (_, response) -> {
                    first.incrementAndGet();
                    response.put("allowed", true);
                });
        server.serve(
                "/sidecar",
                (request, response) -> {
                    if (request.at("/object/spec/containers").size() > 1) {
                        response.put("allowed", true);
                    } else {
                        ReviewServer.patch(
                                response,
                                "[{'op':'add','path':'/spec/containers/-',"
                                        + "'value':{'name':'proxy','image':'p'}}]");
                    }
                });
        String pods =
                "'rules':[{'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],"
                        + "'resources':['pods']}]";
        mutateWith(
                webhook("/first", pods + ",'reinvocationPolicy':'IfNeeded'"),
                webhook("/sidecar", pods));
        create(
                "limitranges",
                "{'metadata':{'name':'l'},'spec':{'limits':[{'type':'Container',"
                        + "'default':{'memory':'1Gi'}}]}}");

        ApiObject pod =
                create(
                        "pods",
                        "{'metadata':{'name':'p'},"
                                + "'spec':{'containers':[{'name':'c','image':'i'}]}}");

        assertThat(first).hasValue(2);
        assertThat(pod.tree().at("/spec/containers/1/resources/limits/memory").asText())
                .isEqualTo("1Gi");
        assertThat(pod.tree().at("/spec/containers/1/imagePullPolicy").asText())
                .isEqualTo("Always");
    }

    @Test
    void aDryRunAsksOnlyWebhooksWithoutSideEffects() {
        server.serve("/", (_, response) -> response.put("allowed", true));
        validateWith(webhook("/", CONFIG_MAPS));
        create("configmaps", "{'metadata':{'name':'a'}}", DRY_RUN);
        assertThat(server.requests().getFirst().get("dryRun").asBoolean()).isTrue();

        validateWith(webhook("/", CONFIG_MAPS).replace("'None'", "'Some'"));
        assertRefused(
                400,
                "admission webhook \"/.example.com\" does not support dry run",
                () -> create("configmaps", "{'metadata':{'name':'a'}}", DRY_RUN));
    }

    @Test
    void aRuleForAnotherVersionGetsTheObjectInThatVersion() {
        server.serve("/", (_, response) -> response.put("allowed", true));
        String rule =
                "'rules':[{'apiGroups':['autoscaling'],'apiVersions':['v1'],'operations':['*'],"
                        + "'resources':['horizontalpodautoscalers']}]";
        validateWith(webhook("/", rule));
        create(
                "horizontalpodautoscalers",
                "{'metadata':{'name':'h'},'spec':{'maxReplicas':3,"
                        + "'scaleTargetRef':{'kind':'Deployment','name':'d',"
                        + "'apiVersion':'apps/v1'},'metrics':[{'type':'Resource',"
                        + "'resource':{'name':'cpu','target':{'type':'Utilization',"
                        + "'averageUtilization':70}}}]}}");

        ObjectNode request = server.requests().getFirst();
        assertThat(request.at("/kind/version").asText()).isEqualTo("v1");
        assertThat(request.at("/requestKind/version").asText()).isEqualTo("v2");
        assertThat(request.at("/object/apiVersion").asText()).isEqualTo("autoscaling/v1");
        assertThat(request.at("/object/spec/targetCPUUtilizationPercentage").asInt()).isEqualTo(70);
    }

    @Test
    void aWebhookThatRefusesEverythingCanStillBeRemoved() {
        server.serve("/", (_, response) -> response.put("allowed", false));
        String everything =
                "'rules':[{'apiGroups':['*'],'apiVersions':['*'],'operations':['*'],"
                        + "'resources':['*/*']}]";
        create(
                "validatingwebhookconfigurations",
                "{'metadata':{'name':'w'},'webhooks':["
                        + webhook("/", everything)
                                .replace("/.example", "a.example")
                                .replace("http:", "https:")
                        + "]}");
        validating.put("w", webhooks(webhook("/", everything)));

        assertRefused(
                400,
                "admission webhook \"/.example.com\" denied the request without explanation",
                () -> create("secrets", "{'metadata':{'name':'a'}}"));
        delete("validatingwebhookconfigurations", "w");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[{'op':'remove','path':'/spec/none'}]|remove operation does not apply",
                "[{'op':'add','path':'/data','value':5}]|json: cannot unmarshal number into",
                "[{'op':'add','path':'/kind','value':'Secret'}]|admission may not change the kind",
                "{'op':'add'}|failed calling webhook \"/.example.com\": received undecodable patch"
            })
    void aPatchThatDoesNotFitRefusesTheRequest(String patch, String why) {
        server.serve("/", (_, response) -> ReviewServer.patch(response, patch));
        mutateWith(webhook("/", CONFIG_MAPS));

        assertThatThrownBy(() -> create("configmaps", "{'metadata':{'name':'a'}}"))
                .hasMessageStartingWith("Internal error occurred: " + why);
    }

    @Test
    void warningsReachTheClient() {
        server.serve(
                "/",
                (_, response) -> response.put("allowed", true).putArray("warnings").add("old"));
        mutateWith(webhook("/", CONFIG_MAPS));
        validateWith(webhook("/", CONFIG_MAPS));

        create("configmaps", "{'metadata':{'name':'a'}}");

        assertThat(warnings).containsExactly("old", "old");
    }

    @Test
    void aWebhookCannotMoveAnObject() {
        String move = "[{'op':'add','path':'/metadata/namespace','value':'kube-system'}]";
        server.serve("/", (_, response) -> ReviewServer.patch(response, move));
        mutateWith(webhook("/", CONFIG_MAPS));

        assertThatThrownBy(() -> create("configmaps", "{'metadata':{'name':'a'}}"))
                .hasMessageStartingWith("the namespace of the provided object does not match");
    }

    /// `e30=` is `{}`, and `W3t9XQ==` is `[{}]`.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Ignore|{'allowed':false,'patch':'e30=','patchType':'Merge'}|denied the request",
                "Ignore|{'allowed':true,'patch':'W3t9XQ==','patchType':'JSONPatch'}|Internal error",
                "Ignore|{'allowed':true,'patch':'e30=','patchType':'JSONPatch'}|",
                "Fail|{'allowed':'true'}|response.allowed is not a boolean",
                "Fail|{'allowed':true,'patch':'e30='}|response.patch but not response.patchType",
                "Fail|{'allowed':true,'patch':'e30=','patchType':''}|invalid response.patchType",
                "Fail|{'allowed':1}|response.allowed is not a boolean",
                "Fail|{'allowed':true,'uid':'other'}|expected response.uid",
                "Fail|{'allowed':true,'patchType':''}|response.patchType but not response.patch"
            })
    void theFailurePolicyDecidesOnlyAboutAnswersThatCannotBeRead(
            String policy, String answer, @Nullable String why) {
        server.serve("/", (_, response) -> response.setAll(tree(answer)));
        mutateWith(webhook("/", CONFIG_MAPS + ",'failurePolicy':'" + policy + "'"));
        Runnable create = () -> create("configmaps", "{'metadata':{'name':'a'}}");

        if (why == null) {
            create.run();
        } else {
            assertThatThrownBy(create::run).hasMessageContaining(why);
        }
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void aPatchWithoutOperationsDoesNotChangeADeletion() {
        create("configmaps", "{'metadata':{'name':'a'}}");
        server.serve("/", (_, response) -> ReviewServer.patch(response, "[]"));
        mutateWith(webhook("/", CONFIG_MAPS));

        delete("configmaps", "a");

        assertThat(server.requests()).hasSize(1);
    }

    /// Only an answer of `v1beta1` needs no uid.
    @Test
    void theFirstKnownVersionOfTheReviewIsUsed() {
        server.serve("/", (_, response) -> response.put("allowed", true).remove("uid"));
        String webhook =
                webhook("/", CONFIG_MAPS).replaceFirst("\\['v1']", "['v9','v1beta1','v1']");
        validateWith(webhook);

        create("configmaps", "{'metadata':{'name':'a'}}");

        assertThat(server.versions()).containsExactly("admission.k8s.io/v1beta1");
    }

    @Test
    void theWarningsOfAllWebhooksAccompanyARefusal() {
        for (String path : List.of("/a", "/b")) {
            server.serve(
                    path,
                    (_, response) -> response.put("allowed", false).putArray("warnings").add(path));
        }
        validateWith(webhook("/a", CONFIG_MAPS), webhook("/b", CONFIG_MAPS));

        assertThatThrownBy(() -> create("configmaps", "{'metadata':{'name':'a'}}"))
                .hasMessageContaining("denied");
        assertThat(warnings).containsExactly("/a", "/b");
    }

    /// Test suites of operators write such addresses.
    @Test
    void doubledSlashesOfAnAddressAreOne() {
        server.serve("/deny", (_, response) -> response.put("allowed", false));
        validateWith(webhook("//deny", CONFIG_MAPS));

        assertThatThrownBy(() -> create("configmaps", "{'metadata':{'name':'a'}}"))
                .hasMessageContaining("denied the request");
    }

    private void mutateWith(String... webhooks) {
        mutating.put("c", webhooks(webhooks));
    }

    private void validateWith(String... webhooks) {
        validating.put("c", webhooks(webhooks));
    }

    private String webhook(String path, String more) {
        return "{'name':'%s.example.com','admissionReviewVersions':['v1'],'sideEffects':'None',"
                        .formatted(path)
                + "'clientConfig':{'url':'%s'},%s}".formatted(server.url(path), more);
    }

    private static ObjectNode webhooks(String... webhooks) {
        return tree("{'webhooks':[" + String.join(",", webhooks) + "]}");
    }
}
