package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Objects with mistakes that people make, kind by kind, and what is said of them: `mistakes.txt`
/// and others beside this class. The head of the first one says how they are written.
class MistakesTest extends EngineFixture {
    private static final String REGEX = " (e.g. ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mistakes.txt",
                "pod-mistakes.txt",
                "workload-mistakes.txt",
                "object-mistakes.txt",
                "storage-mistakes.txt",
                "network-mistakes.txt",
                "policy-mistakes.txt",
                "resource-mistakes.txt",
                "update-mistakes.txt"
            })
    void everyMistakeIsToldAsKubernetesTellsIt(String file) {
        List<String> differences = new ArrayList<>();
        Resource resource = configMaps;
        ObjectNode right = tree("{}");
        for (String paragraph : BundledText.read(MistakesTest.class, file).split("\n\n+")) {
            List<String> lines = paragraph.lines().filter(each -> !each.startsWith("#")).toList();
            if (lines.isEmpty()) {
                continue;
            }
            String body =
                    lines.stream()
                            .takeWhile(each -> !each.startsWith("! "))
                            .collect(Collectors.joining("\n"));
            if (body.startsWith("=")) {
                String[] head = body.substring(1).strip().split("\\s+", 4);
                resource =
                        catalog.find(new GroupVersionResource(group(head), head[1], head[2]))
                                .orElseThrow();
                right = tree(head[3]);
                differences.addAll(differences(body, Set.of(), told(resource, right, "{}")));
                continue;
            }
            Set<String> expected =
                    lines.stream()
                            .filter(each -> each.startsWith("! "))
                            .map(each -> each.substring(2))
                            .collect(Collectors.toCollection(TreeSet::new));
            differences.addAll(differences(body, expected, told(resource, right, body)));
        }

        assertThat(differences).isEmpty();
    }

    private static String group(String[] head) {
        return head[0].equals("core") ? "" : head[0];
    }

    private static List<String> differences(String body, Set<String> expected, Set<String> told) {
        List<String> differences = new ArrayList<>();
        expected.stream()
                .filter(each -> told.stream().noneMatch(said -> matches(each, said)))
                .forEach(each -> differences.add("\n" + body + "\n  not told: " + each));
        told.stream()
                .filter(each -> expected.stream().noneMatch(known -> matches(known, each)))
                .forEach(each -> differences.add("\n" + body + "\n  told: " + each));
        return differences;
    }

    /// Whether an expectation is met; `…` in it stands for a structure.
    private static boolean matches(String expected, String told) {
        int gap = expected.indexOf('…');
        return gap < 0
                ? expected.equals(told)
                : told.startsWith(expected.substring(0, gap) + "{")
                        && told.endsWith("}" + expected.substring(gap + 1));
    }

    /// What is said of the right object with something else in it.
    private Set<String> told(Resource resource, ObjectNode right, String change) {
        boolean later = change.startsWith("later");
        String json = change.substring(change.indexOf('{'));
        String named = later ? change.substring("later".length(), change.indexOf('{')).strip() : "";
        ObjectNode wrong = read(PatchType.MERGE_PATCH, json).apply(right);
        String namespace = resource.definition().namespaced() ? "default" : "";
        try {
            if (later) {
                ApiObject made = GatewayWrites.create(resource, namespace, right.deepCopy());
                try {
                    mergePatch(
                            resource,
                            made.name(),
                            tree(json).has("status") ? "status" : named,
                            json);
                } finally {
                    resource.delete(
                            RequestContext.GATEWAY,
                            made.name(),
                            new ApiDeleteOptions(
                                    false,
                                    "",
                                    "",
                                    Optional.empty(),
                                    Optional.of(PropagationPolicy.BACKGROUND)));
                }
            } else {
                resource.create(RequestContext.GATEWAY, namespace, wrong, DRY_RUN);
            }
            return Set.of();
        } catch (ApiException refused) {
            if (!refused.is(StatusReason.INVALID)) {
                return Set.of(refused.status().message());
            }
            return refused.status().details().causes().stream()
                    .map(cause ->
                            cause.field()
                                    + ": "
                                    + shortened(
                                            cause.message()
                                                    .replace("\n@@", " @@")
                                                    .replace("\n", " ")))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /// Without the pattern and its examples.
    private static String shortened(String message) {
        int end = message.indexOf(REGEX);
        return end < 0 || !message.contains("regex used") ? message : message.substring(0, end);
    }
}
