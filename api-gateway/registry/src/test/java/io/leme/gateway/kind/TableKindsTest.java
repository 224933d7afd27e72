package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Kinds that the tables describe: defaults, rules, and what only one can have.
class TableKindsTest extends EngineFixture {
    private static final String POD =
            "{'metadata':{'name':'p'},'spec':{%s'containers':[{'name':'c','image':'a:1'}]}}";

    private final Resource pods = resource("", "pods");
    private final Resource services = resource("", "services");
    private final Resource deployments = resource("apps", "deployments");

    @Test
    void whatAWriterLeavesOpenIsFilledIn() {
        ObjectNode pod = create(pods, POD.formatted("")).tree();

        assertThat(pod.at("/spec/restartPolicy").asText()).isEqualTo("Always");
        assertThat(pod.at("/spec/containers/0/imagePullPolicy").asText()).isEqualTo("IfNotPresent");
        assertThat(pod.at("/spec/terminationGracePeriodSeconds").asInt()).isEqualTo(30);
        assertThat(pod.at("/status/phase").asText()).isEqualTo("Pending");
        assertThat(pod.at("/status/qosClass").asText()).isEqualTo("BestEffort");
        assertThat(pod.at("/metadata/generation").asInt()).isEqualTo(1);
    }

    @Test
    void aPodThatRunsIsGivenTimeAndOneThatDoesNotGoesAtOnce() {
        ApiObject running = create(pods, POD.formatted("'nodeName':'n',"));

        assertThat(delete(running, Optional.empty())).isInstanceOf(DeleteOutcome.LastState.class);
        ObjectNode marked = pods.get(running.name(), "").tree();
        assertThat(marked.at("/metadata/deletionGracePeriodSeconds").asInt()).isEqualTo(30);
        assertThat(marked.at("/metadata/deletionTimestamp").asText())
                .isEqualTo("2026-11-23T01:02:33Z");
        delete(running, Optional.of(5L));
        assertThat(pods.get(running.name(), "").tree().at("/metadata/deletionTimestamp").asText())
                .isEqualTo("2026-11-23T01:02:08Z");
        delete(running, Optional.of(0L));
        assertRefused(404, "pods \"p\" not found", () -> pods.get(running.name(), ""));

        ApiObject waiting = create(pods, POD.formatted(""));
        delete(waiting, Optional.empty());
        assertRefused(404, "pods \"p\" not found", () -> pods.get(waiting.name(), ""));
    }

    @Test
    void theTimeThatAPodWasGivenIsItsOwn() {
        ApiObject running = create(pods, POD.formatted("'nodeName':'n',"));
        delete(running, Optional.of(60L));
        ObjectNode marked = pods.get(running.name(), "").tree();

        delete(running, Optional.empty());
        assertThat(pods.get(running.name(), "").tree()).isEqualTo(marked);
        writeStatus(pods, running, "{'phase':'Succeeded'}");
        delete(running, Optional.of(90L));

        assertThat(pods.get(running.name(), "").tree().at("/metadata/deletionTimestamp"))
                .isEqualTo(marked.at("/metadata/deletionTimestamp"));
    }

    @Test
    void anAddressAndAPortBelongToOneServiceUntilItIsGone() {
        ApiObject first = create(services, service("a", "'type':'NodePort',"));
        String address = first.tree().at("/spec/clusterIP").asText();
        int port = first.tree().at("/spec/ports/0/nodePort").asInt();
        assertThat(address).startsWith("10.96.");
        assertThat(port).isBetween(30_000, 32_767);

        assertRefused(
                422,
                "Service \"b\" is invalid: spec.clusterIPs: Invalid value: [\""
                        + address
                        + "\"]: failed to allocate IP "
                        + address
                        + ": provided IP is already allocated",
                () -> create(services, service("b", "'clusterIP':'" + address + "',")));
        GatewayWrites.delete(services, first.name());

        ApiObject second = create(services, service("b", "'clusterIP':'" + address + "',"));
        assertThat(second.tree().at("/spec/clusterIP").asText()).isEqualTo(address);
    }

    @Test
    void aServiceThatIsNotReachedThroughNodesAnyMoreHasNoPortOfThem() {
        ApiObject service = create(services, service("a", "'type':'NodePort',"));
        String address = service.tree().at("/spec/clusterIP").asText();
        ObjectNode wanted = service.copy();
        ((ObjectNode) wanted.path("spec")).put("type", "ClusterIP");

        JsonNode spec =
                GatewayWrites.update(services, service.name(), "", wanted).tree().path("spec");

        assertThat(spec.at("/ports/0").has("nodePort")).isFalse();
        assertThat(spec.has("externalTrafficPolicy")).isFalse();
        assertThat(spec.path("clusterIP").asText()).isEqualTo(address);
    }

    @Test
    void onlyTheStatusIsWrittenThroughTheStatus() {
        ApiObject deployment = create(deployments, deployment("'replicas':2,"));
        ObjectNode wanted = deployment.copy();
        ((ObjectNode) wanted.path("spec")).put("replicas", 9);
        ((ObjectNode) wanted.path("status")).put("replicas", 2).put("readyReplicas", 2);

        JsonNode after =
                GatewayWrites.update(deployments, deployment.name(), "status", wanted).tree();

        assertThat(after.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(after.at("/status/readyReplicas").asInt()).isEqualTo(2);
        assertThat(after.at("/metadata/generation").asInt()).isEqualTo(1);
    }

    @Test
    void aScaleShowsAndSetsTheReplicas() {
        ApiObject deployment = create(deployments, deployment("'replicas':2,"));
        ObjectNode scale = deployments.get(deployment.name(), "scale", "").copy();
        assertThat(scale.path("kind").asText()).isEqualTo("Scale");
        assertThat(scale.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(scale.at("/status/selector").asText()).isEqualTo("app=a");

        ((ObjectNode) scale.path("spec")).put("replicas", 7);
        GatewayWrites.update(deployments, deployment.name(), "scale", scale);

        ObjectNode after = deployments.get(deployment.name(), "").tree();
        assertThat(after.at("/spec/replicas").asInt()).isEqualTo(7);
        assertThat(after.at("/metadata/generation").asInt()).isEqualTo(2);
    }

    @Test
    void whatBreaksARuleIsRefusedWithItsPath() {
        assertRefused(
                422,
                "Pod \"p\" is invalid: spec.containers[0].image: Required value",
                () ->
                        create(
                                pods,
                                "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c'}]}}"));
    }

    @Test
    void whatIsClaimedForEveryPodCanBeMounted() {
        ApiObject set =
                create(
                        resource("apps", "statefulsets"),
                        "{'metadata':{'name':'s'},'spec':{'selector':{'matchLabels':{'app':'a'}},"
                                + "'template':{'metadata':{'labels':{'app':'a'}},'spec':"
                                + "{'containers':[{'name':'c','image':'a','volumeMounts':"
                                + "[{'name':'data','mountPath':'/data'}]}]}},"
                                + "'volumeClaimTemplates':[{'metadata':{'name':'data'},'spec':"
                                + "{'accessModes':['ReadWriteOnce'],"
                                + "'resources':{'requests':{'storage':'1Gi'}}}}]}}");

        assertThat(set.tree().at("/spec/podManagementPolicy").asText()).isEqualTo("OrderedReady");
        assertThat(set.tree().at("/spec/volumeClaimTemplates/0/spec/volumeMode").asText())
                .isEqualTo("Filesystem");
    }

    @Test
    void aNodeIsRegisteredWithItsStatus() {
        ApiObject node =
                createIn(
                        resource("", "nodes"),
                        "",
                        "{'metadata':{'name':'n'},'status':{'capacity':{'cpu':'4000m'}}}");

        assertThat(node.tree().at("/status/capacity/cpu").asText()).isEqualTo("4000m");
        assertThat(node.tree().at("/status/allocatable/cpu").asText()).isEqualTo("4000m");
        assertThat(names(resource("", "nodes").list("", select("spec.unschedulable=false"))))
                .containsExactly("n");
    }

    @Test
    void jobsAreSelectedByHowManyPodsSucceeded() {
        Resource jobs = resource("batch", "jobs");
        create(
                jobs,
                "{'metadata':{'name':'j'},'spec':{'template':{'spec':{'restartPolicy':'Never',"
                        + "'containers':[{'name':'c','image':'i'}]}}}}");

        assertThat(names(jobs.list("", select("status.successful=0")))).containsExactly("j");
        assertThat(names(jobs.list("", select("status.successful=1")))).isEmpty();
    }

    @Test
    void aPodIsBoundToOneNode() {
        ApiObject pod = create(pods, POD.formatted(""));

        act(pod, "binding", "{'metadata':{'name':'p'},'target':{'kind':'Node','name':'n'}}");

        ApiObject written = pods.get(pod.name(), "");
        assertThat(written.resourceVersion()).isEqualTo(pod.resourceVersion() + 1);
        ObjectNode bound = written.tree();
        assertThat(bound.at("/spec/nodeName").asText()).isEqualTo("n");
        assertThat(bound.at("/status/conditions/0/type").asText()).isEqualTo("PodScheduled");
        assertRefused(
                409,
                "Operation cannot be fulfilled on pods/binding \"p\": pod p is already assigned "
                        + "to node \"n\"",
                () ->
                        act(
                                pod,
                                "binding",
                                "{'metadata':{'name':'p'},'target':{'kind':'Node','name':'m'}}"));
    }

    @Test
    void aBindingIsForThePodThatItMeansAndNotForItsNamesake() {
        String binding = "{'metadata':{'name':'p','%s':'%s'},'target':{'kind':'Node','name':'n'}}";
        ApiObject first = create(pods, POD.formatted(""));
        delete(first, Optional.empty());
        ApiObject second = create(pods, POD.formatted(""));

        assertRefused(
                409,
                "Operation cannot be fulfilled on pods \"p\": StorageError: invalid object, "
                        + "Code: 4, Key: /registry/pods/default/p, "
                        + "ResourceVersion: 0, AdditionalErrorMsg: "
                        + "Precondition failed: UID in precondition: "
                        + first.meta().uid()
                        + ", UID in object meta: "
                        + second.meta().uid(),
                () -> act(second, "binding", binding.formatted("uid", first.meta().uid())));
        assertThatThrownBy(() ->
                        act(
                                second,
                                "binding",
                                binding.formatted("resourceVersion", first.resourceVersion())))
                .hasMessageContaining("the object has been modified");
        act(second, "binding", binding.formatted("uid", second.meta().uid()));

        ObjectNode bound = pods.get(second.name(), "").tree();
        assertThat(bound.at("/spec/nodeName").asText()).isEqualTo("n");
        assertThat(bound.at("/metadata/uid").asText()).isEqualTo(second.meta().uid());
    }

    @Test
    void aPodIsNotBoundBeforeItsGatesAreOpen() {
        ApiObject pod = create(pods, POD.formatted("'schedulingGates':[{'name':'a.b/c'}],"));

        assertRefused(
                409,
                "Operation cannot be fulfilled on pods/binding \"p\": pod p has non-empty "
                        + ".spec.schedulingGates",
                () ->
                        act(
                                pod,
                                "binding",
                                "{'metadata':{'name':'p'},'target':{'kind':'Node','name':'n'}}"));
    }

    @Test
    void onlyABindingSendsAPodToANode() {
        ApiObject pod = create(pods, POD.formatted(""));

        assertThatThrownBy(() -> update(pods, pod, POD.formatted("'nodeName':'n',")))
                .hasMessageContaining("Pod \"p\" is invalid: spec: Forbidden: pod updates may not");
        assertThat(pods.get(pod.name(), "").tree().at("/spec/nodeName").isMissingNode()).isTrue();
    }

    @Test
    void autoscalersAreServedInTheirOlderVersionToo() {
        Resource older = resource("autoscaling", "horizontalpodautoscalers");
        ApiObject made =
                create(
                        older,
                        "{'kind':'HorizontalPodAutoscaler','apiVersion':'autoscaling/v1',"
                                + "'metadata':{'name':'h'},'spec':{'maxReplicas':3,"
                                + "'scaleTargetRef':{'apiVersion':'apps/v1','kind':"
                                + "'Deployment','name':'d'},'targetCPUUtilizationPercentage':80}}");
        Resource newer =
                catalog.find(
                                new GroupVersionResource(
                                        "autoscaling", "v2", "horizontalpodautoscalers"))
                        .orElseThrow();

        assertThat(made.tree().path("apiVersion").asText()).isEqualTo("autoscaling/v1");
        assertThat(made.tree().at("/spec/targetCPUUtilizationPercentage").asInt()).isEqualTo(80);
        ObjectNode listed = older.list("default", ListOptions.ALL).items().getFirst().tree();
        assertThat(listed.path("apiVersion").asText()).isEqualTo("autoscaling/v1");
        assertThat(cells(older, made)).isEqualTo(cells(newer, newer.get(made.name(), "")));
        assertThat(cells(older, made)).contains("\"cpu: <unknown>/80%\"");
    }

    private static List<String> cells(Resource resource, ApiObject object) {
        return resource.definition().columns().stream()
                .map(column -> column.cell().of(object.tree(), NOW).toString())
                .toList();
    }

    @Test
    void aBudgetAllowsAsManyEvictionsAsItSays() {
        Resource budgets = resource("policy", "poddisruptionbudgets");
        ApiObject budget =
                create(
                        budgets,
                        "{'metadata':{'name':'b'},'spec':{'selector':"
                                + "{'matchLabels':{'app':'a'}}}}");
        ApiObject pod = labelled("p", "a");
        writeStatus(pods, pod, "{'phase':'Running'}");

        assertRefused(
                429,
                "Cannot evict pod as it would violate the pod's disruption budget.",
                () -> evict(pod));
        writeStatus(budgets, budget, "{'observedGeneration':1,'disruptionsAllowed':1}");
        evict(pod);

        assertRefused(404, "pods \"p\" not found", () -> pods.get(pod.name(), ""));
        JsonNode after = budgets.get(budget.name(), "").tree().path("status");
        assertThat(after.path("disruptionsAllowed").asInt()).isZero();
        assertThat(after.path("disruptedPods").has("p")).isTrue();
    }

    @Test
    void onlyABudgetThatIsNotCurrentAsksForARetry() {
        Resource budgets = resource("policy", "poddisruptionbudgets");
        ApiObject budget = create(budgets, "{'metadata':{'name':'b'},'spec':{'selector':{}}}");
        ApiObject pod = labelled("p", "a");
        writeStatus(pods, pod, "{'phase':'Running'}");

        assertThat(retrySecondsOfEviction(pod)).isEqualTo(10);
        writeStatus(budgets, budget, "{'observedGeneration':1}");
        assertThat(retrySecondsOfEviction(pod)).isZero();
    }

    private int retrySecondsOfEviction(ApiObject pod) {
        return catchThrowableOfType(ApiException.class, () -> evict(pod))
                .status()
                .details()
                .retryAfterSeconds();
    }

    @Test
    void anEvictedPodIsATargetOfDisruption() {
        ApiObject pod =
                create(
                        pods,
                        "{'metadata':{'name':'p'},'spec':{'nodeName':'n',"
                                + "'containers':[{'name':'c','image':'i'}]}}");

        evict(pod);

        JsonNode conditions = pods.get(pod.name(), "").tree().at("/status/conditions");
        assertThat(conditions.findValuesAsText("reason")).contains("EvictionByEvictionAPI");
    }

    @Test
    void aPodThatIsNotReadyIsNotMissedWhereEnoughOthersAre() {
        Resource budgets = resource("policy", "poddisruptionbudgets");
        String spec =
                "{'metadata':{'name':'%s'},'spec':{%s'selector':{'matchLabels':{'app':'%s'}}}}";
        ApiObject budget = create(budgets, spec.formatted("b", "", "a"));
        create(budgets, spec.formatted("c", "'unhealthyPodEvictionPolicy':'AlwaysAllow',", "c"));
        ApiObject enough = labelled("p", "a");
        ApiObject always = labelled("q", "c");
        String healthy = "{'observedGeneration':1,'desiredHealthy':2,'currentHealthy':%d}";
        writeStatus(budgets, budget, healthy.formatted(1));
        writeStatus(pods, enough, "{'phase':'Running'}");
        writeStatus(pods, always, "{'phase':'Running'}");

        assertThatThrownBy(() -> evict(enough)).hasMessageContaining("violate");
        writeStatus(budgets, budget, healthy.formatted(2));
        evict(enough);
        evict(always);

        assertThat(pods.list("default", ListOptions.ALL).items()).isEmpty();
        assertThat(budgets.get(budget.name(), "").tree().path("status").has("disruptedPods"))
                .isFalse();

        ApiObject ready = labelled("r", "c");
        writeStatus(
                pods, ready, "{'phase':'Running','conditions':[{'type':'Ready','status':'True'}]}");
        assertThatThrownBy(() -> evict(ready)).hasMessageContaining("violate");
    }

    private ApiObject labelled(String name, String app) {
        return create(
                pods,
                "{'metadata':{'name':'%s','labels':{'app':'%s'}},".formatted(name, app)
                        + "'spec':{'containers':[{'name':'c','image':'a'}]}}");
    }

    private void evict(ApiObject pod) {
        act(pod, "eviction", "{'metadata':{'name':'%s'}}".formatted(pod.meta().name()));
    }

    private void act(ApiObject pod, String subresource, String body) {
        pods.act(RequestContext.GATEWAY, pod.name(), subresource, tree(body), WriteOptions.DEFAULT);
    }

    private static void writeStatus(Resource resource, ApiObject object, String status) {
        ObjectNode wanted = resource.get(object.name(), "").copy();
        wanted.set("status", tree(status));
        GatewayWrites.update(resource, object.name(), "status", wanted);
    }

    private DeleteOutcome delete(ApiObject pod, Optional<Long> grace) {
        return pods.delete(
                RequestContext.GATEWAY,
                pod.name(),
                new ApiDeleteOptions(false, "", "", grace, Optional.empty()));
    }

    private static String service(String name, String more) {
        return "{'metadata':{'name':'" + name + "'},'spec':{" + more + "'ports':[{'port':80}]}}";
    }

    private static String deployment(String more) {
        return "{'metadata':{'name':'d'},'spec':{"
                + more
                + "'selector':{'matchLabels':{'app':'a'}},'template':{'metadata':{'labels':"
                + "{'app':'a'}},'spec':{'containers':[{'name':'c','image':'a'}]}}}}";
    }
}
