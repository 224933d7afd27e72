package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What becomes of dependents when a delete does not say so.
class DefaultPropagationTest extends EngineFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "batch | jobs                   | ,'restartPolicy':'Never' | true",
                "      | replicationcontrollers |                          | true",
                "apps  | replicasets            |                          | false"
            })
    void onlyTheOldestKindsLeaveTheirPods(
            String group, String plural, String more, boolean orphans) {
        Resource owners = resource(group == null ? "" : group, plural);
        String selector = plural.equals("replicasets") ? "{'matchLabels':{'a':'b'}}" : "{'a':'b'}";
        ApiObject owner =
                create(
                        owners,
                        "{'metadata':{'name':'o'},'spec':{"
                                + (plural.equals("jobs") ? "" : "'selector':" + selector + ",")
                                + "'template':{'metadata':{'labels':{'a':'b'}},"
                                + "'spec':{'containers':[{'name':'c','image':'a'}]"
                                + (more == null ? "" : more)
                                + "}}}}");

        DeleteOutcome first = GatewayWrites.delete(owners, owner.name());

        if (orphans) {
            assertThat(first)
                    .isInstanceOfSatisfying(
                            DeleteOutcome.LastState.class,
                            left ->
                                    assertThat(left.object().meta().finalizers())
                                            .containsExactly("orphan"));
        } else {
            assertThat(first).isInstanceOf(DeleteOutcome.Gone.class);
        }
    }
}
