package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Writing what is there already creates no revision, for each kind: `objects.txt` has one object
/// of each.
class RepeatedWritesTest extends EngineFixture {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /// Its kinds need valid requests and certificates.
    private static final String NOT_HERE = "certificates.k8s.io/";

    @ParameterizedTest
    @MethodSource("objects")
    void theSameObjectCanBeAppliedAndReplacedAgain(Sample sample) {
        ApiObject first = apply(sample);
        advance(INTERVAL);

        ApiObject second = apply(sample);
        ApiObject replaced =
                GatewayWrites.update(
                        resourceTitled(sample.kind()), second.name(), "", second.copy());

        assertThat(second.resourceVersion()).isEqualTo(first.resourceVersion());
        assertThat(replaced.resourceVersion()).isEqualTo(first.resourceVersion());
    }

    @Test
    void eachKindHasAnObject() throws IOException {
        List<String> kinds =
                catalog.all().stream()
                        .map(Resource::definition)
                        .filter(each -> each.verbs().contains("patch"))
                        .map(each ->
                                each.resource().groupVersion() + " " + each.resource().resource())
                        .filter(each -> !each.startsWith(NOT_HERE))
                        .toList();

        assertThat(objects().map(Sample::kind)).containsExactlyInAnyOrderElementsOf(kinds);
    }

    private ApiObject apply(Sample sample) {
        Resource resource = resourceTitled(sample.kind());
        ObjectNode object = sample.object().deepCopy();
        object.put("kind", resource.definition().kind().kind());
        object.put("apiVersion", resource.definition().kind().apiVersion());
        String namespace = resource.definition().namespaced() ? "default" : "";
        ObjectMeta meta = ObjectMeta.of(object);
        meta.set("name", sample.name());
        meta.set("namespace", namespace);
        return resource.apply(
                        RequestContext.GATEWAY,
                        new NamespacedName(namespace, sample.name()),
                        "",
                        object,
                        new WriteOptions(false, "one", FieldValidation.STRICT, false))
                .object();
    }

    /// @param kind `GROUP/VERSION PLURAL`
    record Sample(String kind, String name, ObjectNode object) {
        @Override
        public String toString() {
            return kind;
        }
    }

    private static Stream<Sample> objects() throws IOException {
        List<Sample> samples = new ArrayList<>();
        String text = BundledText.read(RepeatedWritesTest.class, "objects.txt");
        for (String block : text.substring(text.indexOf("\n> ") + 1).split("(?m)^> ")) {
            if (!block.isEmpty()) {
                String[] head = block.lines().findFirst().orElseThrow().split(" ");
                var object = (ObjectNode) YAML.readTree(block.substring(block.indexOf('\n')));
                samples.add(new Sample(head[0] + " " + head[1], head[2], object));
            }
        }
        return samples.stream();
    }
}
