package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.NamespaceLifecycle;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusCause;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NamespaceLifecycleTest {
    private final Map<String, ObjectNode> namespaces = new HashMap<>();
    private final Map<String, ObjectNode> cache = new HashMap<>();
    private Instant now = Instant.EPOCH;
    private final NamespaceLifecycle plugin =
            new NamespaceLifecycle(
                    name -> Optional.ofNullable(cache.get(name)),
                    name -> Optional.ofNullable(namespaces.get(name)),
                    name -> name,
                    () -> now);

    @Test
    void theCacheIsNotBelievedForAWhileAfterADeletion() {
        cache.put("n", tree("{}"));
        namespaces.put("n", tree("{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'}}"));
        AdmissionRequest creation = AdmissionRequests.create("pods", "{}");
        plugin.validate(creation);

        plugin.validate(
                AdmissionRequests.of(
                        User.GATEWAY,
                        ObjectLookup.NAMESPACES,
                        "Namespace",
                        new NamespacedName("", "n"),
                        cache.get("n"),
                        null));

        assertThatThrownBy(() -> plugin.validate(creation))
                .hasMessageEndingWith("being terminated");
        now = now.plusSeconds(30);
        plugin.validate(creation);
    }

    @Test
    void aNamespaceThatWasMadeAgainIsNotTakenForItsCachedPredecessor() {
        cache.put("n", tree("{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'}}"));
        namespaces.put("n", tree("{}"));

        assertThatCode(() -> plugin.validate(AdmissionRequests.create("pods", "{}")))
                .doesNotThrowAnyException();
    }

    @Test
    void nothingIsCreatedInANamespaceThatDoesNotExist() {
        assertThatThrownBy(() -> plugin.validate(AdmissionRequests.create("pods", "{}")))
                .hasMessage("namespaces \"n\" not found");
        plugin.validate(AdmissionRequests.create("namespaces", "{}"));
    }

    @Test
    void nothingIsCreatedInATerminatingNamespaceButWhatIsThereMayChangeAndGo() {
        namespaces.put("n", tree("{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'}}"));

        assertThatThrownBy(() -> plugin.validate(AdmissionRequests.create("pods", "{}")))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refused ->
                                assertThat(refused.status().details().causes())
                                        .containsExactly(
                                                new StatusCause(
                                                        "NamespaceTerminating",
                                                        "namespace n is being terminated",
                                                        "metadata.namespace")));
        assertThatCode(
                        () -> {
                            plugin.validate(AdmissionRequests.update("pods", "{}", "{}"));
                            plugin.validate(AdmissionRequests.delete("pods", "{}"));
                        })
                .doesNotThrowAnyException();
    }
}
