package io.leme.gateway.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StaleReadsTest {
    private static final ResourceDefinition MAPS =
            new ResourceDefinitionBuilder(new GroupVersion("", "v1"), "configmaps", "ConfigMap")
                    .build();

    private final List<Long> listed = new ArrayList<>();

    @Test
    void aLargeSelectionIsListedOnlyAFewTimes() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("v", "x".repeat(3 << 20));
        tree.putObject("metadata").put("name", "a");
        ApiObject large = ApiObject.own(tree, 10);

        Optional<ResourceList> stale =
                new StaleReads(holding(large), staleRead()).list("", ListOptions.ALL);

        assertThat(stale.orElseThrow().resourceVersion()).isEqualTo(9);
        assertThat(listed).hasSizeLessThan(5);
    }

    /// At revision 1000, with one object that has not changed since its creation.
    private Resource holding(ApiObject object) {
        return new Resource() {
            @Override
            public ResourceDefinition definition() {
                return MAPS;
            }

            @Override
            public ResourceList list(String namespace, ListOptions options) {
                long revision = options.version().orElse(1000L);
                listed.add(revision);
                return new ResourceList(
                        MAPS.kind().groupVersion(),
                        MAPS.listKind(),
                        revision,
                        "",
                        OptionalLong.empty(),
                        revision < object.resourceVersion() ? List.of() : List.of(object));
            }
        };
    }

    private static InjectedFault staleRead() {
        JsonNode spec = FaultyApi.parse("{\"fault\": \"StaleRead\"}");
        var rule = new ActiveRule("r", FaultSpec.parse(new StrictField("spec", spec, _ -> {})));
        var target =
                new FaultTarget(User.ANONYMOUS, "list", MAPS, "", "", "", "", Optional.empty());
        return new InjectedFault(rule, FaultType.STALE_READ, Duration.ZERO, target, 1);
    }
}
