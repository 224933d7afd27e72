package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An object that was stored before its kind had all of its rules.
class StoredMistakesTest extends EngineFixture {
    private final Resource flows = resource("flowcontrol.apiserver.k8s.io", "flowschemas");

    @BeforeEach
    void store() {
        String invalid =
                "{'kind':'FlowSchema','apiVersion':'flowcontrol.apiserver.k8s.io/v1','metadata':"
                        + "{'name':'f','uid':'u','generation':1},'spec':{'matchingPrecedence':"
                        + "99999,'priorityLevelConfiguration':{'name':''}}}";
        keys.put("/registry/flowschemas/f", SingleQuotedJson.bytes(invalid), 0);
    }

    @Test
    void itCanBeReadAndItsOtherFieldsCanChange() {
        patch("{'metadata':{'labels':{'a':'b'}}}");
        ApiObject changed = patch("{'spec':{'distinguisherMethod':{'type':'ByUser'}}}");

        assertThat(flows.get(changed.name(), "").tree().at("/spec/matchingPrecedence").asInt())
                .isEqualTo(99_999);
    }

    @Test
    void newMistakesAreRefused() {
        assertRefused(
                422,
                "FlowSchema.flowcontrol.apiserver.k8s.io \"f\" is invalid: "
                        + "spec.matchingPrecedence: Invalid value: 99998: must not be greater than "
                        + "10000",
                () -> patch("{'spec':{'matchingPrecedence':99998}}"));
    }

    @ParameterizedTest
    @CsvSource({"Deployment,deployments", "DaemonSet,daemonsets", "StatefulSet,statefulsets"})
    void laterDefaultsAreNoNewGeneration(String kind, String plural) {
        ObjectNode stored =
                tree(
                        """
                        {'kind':'%s','apiVersion':'apps/v1',
                         'metadata':{'name':'w','namespace':'default','uid':'u','generation':4},
                         'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{
                          'metadata':{'labels':{'a':'b'}},
                          'spec':{'containers':[{'name':'c','image':'i'}]}}}}
                        """
                                .formatted(kind));
        keys.put(
                "/registry/" + plural + "/default/w",
                stored.toString().getBytes(StandardCharsets.UTF_8),
                0);

        ApiObject written =
                GatewayWrites.patch(
                        resource("apps", plural), name("default", "w"), "", ObjectNode::deepCopy);

        assertThat(written.tree().at("/spec/revisionHistoryLimit").asInt()).isEqualTo(10);
        assertThat(written.meta().generation()).isEqualTo(4);
    }

    private ApiObject patch(String change) {
        return mergePatch(flows, name("", "f"), "", change);
    }
}
