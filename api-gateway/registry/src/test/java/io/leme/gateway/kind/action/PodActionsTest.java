package io.leme.gateway.kind.action;

import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Bindings and evictions of pods, beside what `TableKindsTest` tells.
class PodActionsTest extends EngineFixture {
    private static final String POD =
            "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'p','labels':{'a':'b'}%s},'spec':"
                    + "{'containers':[{'name':'c','image':'i'}]}}";
    private static final String BUDGET =
            "{'metadata':{'name':'%s'},'spec':{'minAvailable':1,'selector':{'matchLabels':"
                    + "{'a':'b'}}}}";

    private static final String EVICTION = "{'metadata':{'name':'p'}}";
    private static final String VIOLATION =
            "Cannot evict pod as it would violate the pod's disruption budget.";

    private final Resource pods = resource("", "pods");
    private final Resource budgets = resource("policy", "poddisruptionbudgets");

    @Test
    void aBindingBringsItsAnnotationsAndLabelsAlong() {
        create(pods, POD.formatted(""));

        act(
                "binding",
                "{'metadata':{'name':'p','annotations':{'x':'1'},'labels':{'zone':'z'}},'target':"
                        + "{'name':'n'}}");

        ApiObject bound = pods.get(name("default", "p"), "");
        assertThat(bound.meta().annotations()).containsEntry("x", "1");
        assertThat(bound.meta().labels()).containsEntry("zone", "z").containsEntry("a", "b");
    }

    @Test
    void aBindingKeepsTheGeneration() {
        create(pods, POD.formatted(""));

        act("binding", "{'metadata':{'name':'p'},'target':{'name':'n'}}");

        assertThat(pods.get(name("default", "p"), "").meta().generation()).isOne();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'metadata':{'name':'p'}}|500|target.name: Required value",
                "{'metadata':{'name':'p'},'target':{'kind':'Pod','name':'n'}}|500|target.kind:"
                        + " Unsupported value: \"Pod\": supported values: \"Node\", \"<empty>\"",
                "{'metadata':{'name':'q'},'target':{'name':'n'}}|400|name in URL does not match"
                        + " name"
                        + " in Binding object"
            })
    void aWrongBindingIsRefused(String binding, int code, String why) {
        create(pods, POD.formatted(""));

        assertRefused(code, why, () -> act("binding", binding));
    }

    @Test
    void aPodThatIsBeingDeletedGoesToNoNode() {
        ApiObject pod = create(pods, POD.formatted(",'finalizers':['x.y/z']"));
        GatewayWrites.delete(pods, pod.name());

        assertRefused(
                409,
                "Operation cannot be fulfilled on pods/binding \"p\": pod p is being deleted,"
                        + " cannot"
                        + " be assigned to a host",
                () -> act("binding", "{'metadata':{'name':'p'},'target':{'name':'n'}}"));
    }

    @Test
    void anEvictionHonoursItsDeleteOptions() {
        ApiObject pod = create(pods, POD.formatted(""));
        String eviction = "{'metadata':{'name':'p'},'deleteOptions':{%s}}";

        act("eviction", eviction.formatted("'dryRun':['All']"));
        assertThat(pods.get(pod.name(), "").meta().isTerminating()).isFalse();
        assertRefused(
                409,
                "Operation cannot be fulfilled on Pod \"p\": the UID in the precondition (x) does"
                        + " not match the UID in record ("
                        + pod.meta().uid()
                        + "). The object might have been deleted and then recreated",
                () -> act("eviction", eviction.formatted("'preconditions':{'uid':'x'}")));

        act("eviction", eviction.formatted(""));
        assertRefused(404, "pods \"p\" not found", () -> pods.get(pod.name(), ""));
    }

    @Test
    void aPodOfTwoBudgetsIsNotEvicted() {

        create(budgets, BUDGET.formatted("one"));
        create(budgets, BUDGET.formatted("two"));
        ObjectNode running = create(pods, POD.formatted("")).copy();
        running.withObject("/status").put("phase", "Running");
        GatewayWrites.update(pods, name("default", "p"), "status", running);

        assertRefused(
                500,
                "This pod has more than one PodDisruptionBudget, which the"
                        + " eviction subresource does not support.",
                () -> act("eviction", "{'metadata':{'name':'p'}}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'dryRun':['All']}|false",
                "{'dryRun':['All'],'gracePeriodSeconds':0}|false",
                "{'dryRun':['All']}|true",
                "{}|true"
            })
    void aDryRunAsksTheBudgetAndLeavesIt(String options, boolean inQuery) {
        ApiObject budget = protectedPod("'disruptionsAllowed':1");
        String eviction = "{'metadata':{'name':'p'},'deleteOptions':" + options + "}";
        Runnable dryRun =
                () ->
                        pods.act(
                                RequestContext.GATEWAY,
                                name("default", "p"),
                                "eviction",
                                tree(eviction),
                                inQuery ? DRY_RUN : WriteOptions.DEFAULT);
        ApiObject pod = pods.get(name("default", "p"), "");

        dryRun.run();

        assertThat(budgets.get(budget.name(), "").tree()).isEqualTo(budget.tree());
        assertThat(pods.get(pod.name(), "").tree()).isEqualTo(pod.tree());
        status(budgets, "b", "'disruptionsAllowed':0");
        assertRefused(429, VIOLATION, dryRun);
    }

    @Test
    void theLastDisruptionTurnsTheConditionOfTheBudget() {
        ApiObject budget = protectedPod("'disruptionsAllowed':1");

        act("eviction", EVICTION);

        JsonNode status = budgets.get(budget.name(), "").tree().path("status");
        assertThat(status.path("disruptionsAllowed").asInt()).isZero();
        assertThat(status.path("disruptedPods").has("p")).isTrue();
        assertThat(status.at("/conditions/0/reason").asText()).isEqualTo("InsufficientPods");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1|SyncFailed|does not allow evicting pods currently because it failed sync: why",
                "1|Other|needs 1 healthy pods and has 1 currently",
                "2|Other|does not allow evicting pods currently (Other): why"
            })
    void aRefusalSaysWhyTheBudgetIsExhausted(int healthy, String reason, String cause) {
        protectedPod(
                ("'desiredHealthy':1,'currentHealthy':%d,'conditions':[{'type':'DisruptionAllowed',"
                                + "'status':'False','reason':'%s','message':'why',"
                                + "'lastTransitionTime':'2026-01-01T00:00:00Z'}]")
                        .formatted(healthy, reason));

        ApiStatus refused = refusalOf(() -> act("eviction", EVICTION));
        assertThat(refused.details().causes().getFirst().message())
                .isEqualTo("The disruption budget b " + cause);
    }

    @Test
    void aBudgetWhoseStatusIsBehindAllowsNothing() {
        protectedPod("'disruptionsAllowed':1");
        status(budgets, "b", "'observedGeneration':0");

        assertRefused(429, VIOLATION, () -> act("eviction", EVICTION));
    }

    @ParameterizedTest
    @CsvSource({"IfHealthyBudget,2", "AlwaysAllow,0"})
    void aPodThatIsNotReadyGoesAsThePolicySays(String policy, int healthy) {
        ApiObject budget = protectedPod("'desiredHealthy':2,'currentHealthy':1");
        status(pods, "p", "'conditions':[{'type':'Ready','status':'False'}]");
        assertRefused(429, VIOLATION, () -> act("eviction", EVICTION));

        status(budgets, "b", "'currentHealthy':" + healthy);
        mergePatch(
                budgets,
                budget.name(),
                "",
                "{'spec':{'unhealthyPodEvictionPolicy':'" + policy + "'}}");
        act("eviction", EVICTION);

        assertRefused(404, "pods \"p\" not found", () -> pods.get(name("default", "p"), ""));
    }

    @Test
    void unconfirmedEvictionsAreBounded() {
        String disrupted =
                IntStream.rangeClosed(0, 2000)
                        .mapToObj(i -> "'p" + i + "':'2026-01-01T00:00:00Z'")
                        .collect(Collectors.joining(","));
        protectedPod("'disruptionsAllowed':1,'disruptedPods':{" + disrupted + "}");

        assertThatThrownBy(() -> act("eviction", EVICTION))
                .hasMessageContaining("is forbidden: DisruptedPods map too big");
    }

    @Test
    void aPodThatStartsDuringItsEvictionIsProtected() {
        protectedPod("'disruptionsAllowed':0");
        status(pods, "p", "'phase':'Pending'");
        var uses = new AtomicInteger();
        Supplier<Resource> starting =
                () -> {
                    if (uses.incrementAndGet() == 2) {
                        status(pods, "p", "'phase':'Running'");
                    }
                    return pods;
                };
        var eviction = new PodEviction(starting, () -> budgets, InstantSource.fixed(NOW));

        assertRefused(
                429,
                VIOLATION,
                () ->
                        eviction.evict(
                                RequestContext.GATEWAY,
                                name("default", "p"),
                                tree(EVICTION),
                                WriteOptions.DEFAULT));
    }

    @ParameterizedTest
    @CsvSource({
        "container.apparmor.security.beta.kubernetes.io/c,AppArmor",
        "kubernetes.io/config.mirror,mirror"
    })
    void aBindingAddsNoFixedAnnotation(String key, String word) {
        create(pods, POD.formatted(""));
        String binding =
                "{'metadata':{'name':'p','annotations':{'"
                        + key
                        + "':'unconfined'}},'target':{'name':'n'}}";

        assertThatThrownBy(() -> act("binding", binding))
                .hasMessageContaining("may not add " + word);
    }

    /// Makes a ready pod, and its budget with these fields in the status.
    private ApiObject protectedPod(String status) {
        create(pods, POD.formatted(""));
        status(pods, "p", "'phase':'Running','conditions':[{'type':'Ready','status':'True'}]");
        create(budgets, BUDGET.formatted("b"));
        return status(budgets, "b", "'observedGeneration':1," + status);
    }

    private ApiObject status(Resource resource, String name, String fields) {
        return mergePatch(resource, name("default", name), "status", "{'status':{" + fields + "}}");
    }

    private void act(String subresource, String body) {
        pods.act(
                RequestContext.GATEWAY,
                name("default", "p"),
                subresource,
                tree(body),
                WriteOptions.DEFAULT);
    }
}
