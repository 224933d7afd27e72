package io.leme.gateway.admission.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaticManifestsTest {
    private static final String VERSION = "apiVersion: admissionregistration.k8s.io/v1";

    @TempDir Path folder;
    private List<String> names = List.of();
    private boolean storeIsDown;

    @Test
    void aChangeTakesEffectOnlyIfAllFilesAreValid() throws IOException {
        Files.writeString(
                folder.resolve("a.YAML"),
                "# none\n--- " + policy("z") + "\n--- # next\n" + policy("b"));
        Files.writeString(folder.resolve("notes.txt"), "{");
        StaticManifests manifests = open();
        assertThat(names).containsExactly("b.static.k8s.io", "z.static.k8s.io");

        Files.writeString(
                folder.resolve("a.YAML"),
                "{kind: PolicyList, items: [{metadata: {name: c.static.k8s.io}}]}");
        Files.writeString(folder.resolve("b.json"), "{");
        manifests.reload();
        assertThat(names).containsExactly("b.static.k8s.io", "z.static.k8s.io");

        Files.delete(folder.resolve("b.json"));
        manifests.reload();
        assertThat(names).containsExactly("c.static.k8s.io");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Secret | b.static.k8s.io | spec: {} | kind: Unsupported value
                    Policy | b | spec: {} | must end with .static.k8s.io
                    Policy | a.static.k8s.io | spec: {} | metadata.name: Duplicate
                    Policy | b.static.k8s.io | spec: {paramKind: {}} | spec.paramKind: Forbidden
                    Policy | b.static.k8s.io | webhooks: [{clientConfig: {service: {}}}] \
                        | service: Forbidden
                    Binding | a.static.k8s.io | spec: {policyName: stored} | there is no such policy
                    """)
    void mistakesAreNamedWithTheirLine(String kind, String name, String more, String error)
            throws IOException {
        Files.writeString(
                folder.resolve("a.yaml"),
                policy("a")
                        + "\n---\n"
                        + "{%s, kind: %s, metadata: {name: %s}, %s}"
                                .formatted(VERSION, kind, name, more));

        assertThatThrownBy(this::open)
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("a.yaml: line 3: ", error);
    }

    @Test
    void aChangeIsAppliedWhenTheStoreIsBack() throws IOException {
        StaticManifests manifests = open();
        Files.writeString(folder.resolve("a.yaml"), policy("a"));
        storeIsDown = true;
        assertThatThrownBy(manifests::reload).isInstanceOf(ApiException.class);

        storeIsDown = false;
        manifests.reload();

        assertThat(names).containsExactly("a.static.k8s.io");
    }

    private ObjectNode validated(ObjectNode object) {
        if (storeIsDown) {
            throw ApiErrors.serviceUnavailable("no store");
        }
        return object;
    }

    private static String policy(String name) {
        return "{%s, kind: Policy, metadata: {name: %s.static.k8s.io}}".formatted(VERSION, name);
    }

    private StaticManifests open() {
        return new StaticManifests(
                folder,
                List.of("Policy", "Binding"),
                this::validated,
                all -> names = all.stream().map(each -> ObjectMeta.of(each).name()).toList());
    }
}
