package io.leme.gateway.history.diff;

import static io.leme.gateway.history.diff.DiffSamples.POD;
import static io.leme.gateway.history.diff.DiffSamples.SECRET;
import static io.leme.gateway.history.diff.DiffSamples.WIDGET;
import static io.leme.gateway.history.diff.DiffSamples.lines;
import static io.leme.gateway.history.diff.DiffSamples.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectDiffTest {
    private final ObjectDiff diff = new ObjectDiff(DiffSamples.SCHEMAS);

    @Test
    void elementsAreMatchedByTheKeysOfTheSchema() {
        String before =
                "spec: {containers: [{name: web, image: a, ports: [{containerPort: 80,"
                        + " protocol: TCP}]}]}";
        String after =
                "spec: {containers: [{name: log}, {name: web, image: b, ports:"
                        + " [{containerPort: 80, protocol: TCP, name: http}]}]}";

        assertThat(between(POD, before, after))
                .containsExactly(
                        "spec.containers[web].image: \"a\" -> \"b\"",
                        "spec.containers[web].ports[80/TCP].name: -> \"http\"",
                        "spec.containers[log]: -> {\"name\":\"log\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    l: [{name: a, v: 1}] | l: [{name: a, v: 2}] | l[a].v: 1 -> 2
                    l: [{name: a},{name: b}]|l: [{name: b},{name: a}]|l: ["a","b"] -> ["b","a"]
                    l: [{name: a},{name: a, v: 1}]|l: [{name: a},{name: a, v: 2}] | l[1].v: 1 -> 2
                    l: [1, 2] | l: [2] | l: [1,2] -> [2]
                    m: {a.b/c: 1} | m: {a.b/c: 2} | m[a.b/c]: 1 -> 2
                    a: 1 | a: 1, m: {k: 1} | m.k: -> 1
                    a: 1 | a: 1, m: {} | m: -> {}
                    a: 1 | a: 1, v: null | v: -> null
                    a: {b: 1} | a: 1 | a: {"b":1} -> 1
                    metadata: {finalizers: [a]} | metadata: {} | metadata.finalizers[a]: "a" ->
                    """)
    void kindsWithoutASchemaAreComparedToo(String before, String after, String expected) {
        assertThat(between(WIDGET, before, after)).containsExactly(expected);
    }

    @Test
    void whatSaysNothingIsLeftOut() {
        assertThat(
                        between(
                                WIDGET,
                                "metadata: {resourceVersion: '1', generation: 1,"
                                        + " managedFields: [{manager: a}]}, a: 1",
                                "metadata: {resourceVersion: '2', generation: 2}, a: 1.0"))
                .isEmpty();
    }

    @Test
    void theLastAppliedAnnotationIsListedOnlyAlone() {
        String applied =
                "metadata: {annotations:"
                        + " {kubectl.kubernetes.io/last-applied-configuration: %s}}, a: %s";

        assertThat(between(WIDGET, applied.formatted("p", 1), applied.formatted("q", 2)))
                .containsExactly("a: 1 -> 2");
        assertThat(between(WIDGET, applied.formatted("p", 1), applied.formatted("q", 1)))
                .hasSize(1);
    }

    @Test
    void noValueOfASecretIsShown() {
        String secret =
                "data: {key: %1$s}, stringData: {k: %1$s}, metadata: {labels: {v:"
                        + " '%2$s'}, annotations: {copy: %1$s}}";
        String applied =
                "metadata: {annotations:"
                        + " {kubectl.kubernetes.io/last-applied-configuration: hidden}}";

        assertThat(between(SECRET, secret.formatted("hidden1", 1), secret.formatted("hidden2", 2)))
                .contains(
                        "data.key: \"*** (before)\" -> \"*** (after)\"",
                        "metadata.labels.v: \"1\" -> \"2\"")
                .hasSize(4)
                .noneMatch(each -> each.contains("hidden"));
        assertThat(between(SECRET, "metadata: {}", applied))
                .singleElement()
                .asString()
                .endsWith("\"***\"");
        assertThat(between(SECRET, "type: a", "type: a, " + applied))
                .containsExactly("metadata: -> \"***\"");
    }

    @Test
    void theStatusComesLastAndIsOmittedFirst() {
        ObjectNode after = object("status: {}, spec: 2");
        IntStream.range(0, 30).forEach(i -> after.withObjectProperty("status").put("f" + i, i));

        Differences found =
                diff.between(WIDGET, object("status: {}, spec: 1"), after, DiffLimits.SHORT);

        assertThat(found.items())
                .hasSize(20)
                .first()
                .extracting(DifferingField::path)
                .isEqualTo("spec");
        assertThat(found.omitted()).isEqualTo(11);
    }

    @Test
    void longTextsAreCutToWhereTheyDiffer() {
        String text = "😀".repeat(5000);
        ObjectNode before = object("").put("a", text + "x old " + text);
        ObjectNode after = object("").put("a", text + "x new " + text);

        String shown =
                diff.between(WIDGET, before, after, DiffLimits.SHORT)
                        .items()
                        .getFirst()
                        .after()
                        .asText();

        assertThat(shown).matches("…😀+x new 😀+…").hasSizeLessThan(210);
    }

    private List<String> between(GroupVersionKind kind, String before, String after) {
        return lines(diff.between(kind, object(before), object(after), DiffLimits.SHORT).items());
    }
}
