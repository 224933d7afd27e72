package io.leme.gateway.kind.action;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import org.junit.jupiter.api.Test;

class DisruptionBudgetTest {
    /// Old releases of Kubernetes stored such selectors.
    @Test
    void anInvalidSelectorStopsNoEvictionOfOtherPods() {
        ObjectNode budget = JsonNodeFactory.instance.objectNode();
        budget.withObject("/spec/selector/matchLabels").put("app", "two words");
        ObjectNode pod = budget.objectNode();
        pod.withObject("/metadata/labels").put("app", "web");

        assertThat(new DisruptionBudget(budget).selects(ObjectMeta.of(pod))).isFalse();
    }
}
