package io.leme.gateway.registry.kind.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.ApiObject;
import io.leme.gateway.meta.option.ApiDeleteOptions;
import io.leme.gateway.meta.option.WriteOptions;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.kind.EngineFixture;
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

    private final Resource pods = resource("", "pods");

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
        pods.delete(RequestContext.GATEWAY, pod.name(), ApiDeleteOptions.DEFAULT);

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
        Resource budgets = resource("policy", "poddisruptionbudgets");
        create(budgets, BUDGET.formatted("one"));
        create(budgets, BUDGET.formatted("two"));
        ObjectNode running = create(pods, POD.formatted("")).copy();
        running.withObject("/status").put("phase", "Running");
        pods.update(
                RequestContext.GATEWAY,
                name("default", "p"),
                "status",
                running,
                WriteOptions.DEFAULT);

        assertRefused(
                500,
                "Internal error occurred: This pod has more than one PodDisruptionBudget, which the"
                        + " eviction subresource does not support.",
                () -> act("eviction", "{'metadata':{'name':'p'}}"));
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
