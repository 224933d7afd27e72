package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.patch.PatchType;
import org.junit.jupiter.api.Test;

class PatchBaseTest extends EngineFixture {
    private final Resource nodes = resource("", "nodes");

    @Test
    void aNodeWithoutASpecCanBeCordoned() {
        create(nodes, "{'metadata':{'name':'n'}}");

        assertThat(patched("/spec/unschedulable").at("/spec/unschedulable").asBoolean()).isTrue();
    }

    @Test
    void otherPartsHaveToExist() {
        create(nodes, "{'metadata':{'name':'n'}}");

        assertRefused(
                422,
                "the server rejected our request due to an error in our request",
                () -> patched("/spec/none/unschedulable"));
    }

    private ObjectNode patched(String path) {
        return GatewayWrites.patch(
                        nodes,
                        name("", "n"),
                        "",
                        read(
                                PatchType.JSON_PATCH,
                                "[{'op':'replace','path':'" + path + "','value':true}]"))
                .tree();
    }
}
