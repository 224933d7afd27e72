package io.leme.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.simulation.backend.LocalPortList;
import io.leme.simulation.backend.LocalPortSeal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LocalPortAdmissionTest {
    private static final String PORTS = LocalPortList.ANNOTATION;
    private static final String SEAL = LocalPortSeal.ANNOTATION;
    private static final NamespacedName NAME = new NamespacedName("default", "a");
    private static final User ADMIN = User.authenticated("admin", "", List.of(User.MASTERS));
    private static final User EDITOR = User.authenticated("editor", "", List.of());

    private final LocalPortSeal seal = new LocalPortSeal(() -> Optional.of(new byte[] {1}));
    private final LocalPortPlugin plugin = new LocalPortPlugin(new MastersOnly(), seal);
    private final List<String> warnings = new ArrayList<>();
    private Consumer<ObjectNode> webhook = _ -> {};

    @Test
    void onlyWhatAnAdministratorSetsIsSealed() {
        ObjectNode sealed = write(ADMIN, null, annotated("Pod", "80=1001"));
        assertThat(seal.isOn(ObjectMeta.of(sealed), "Pod", NAME)).isTrue();

        for (User user : List.of(EDITOR, User.GATEWAY)) {
            assertThatThrownBy(() -> write(user, null, sealed))
                    .hasMessageContaining("only an administrator");
            assertThatThrownBy(() -> write(user, sealed, annotated("Pod", "80=1002")))
                    .hasMessageContaining("only an administrator");
        }
    }

    @Test
    void anybodyMayKeepOrRemoveIt() {
        ObjectNode sealed = write(ADMIN, null, annotated("Deployment", "80=1001"));
        assertThat(write(EDITOR, sealed, annotated("Deployment", "80=1001"))).isEqualTo(sealed);

        ObjectNode removed = sealed.deepCopy();
        annotations(removed).remove(PORTS);
        assertThat(annotations(write(EDITOR, sealed, removed))).isEmpty();
    }

    @Test
    void whatAnotherGatewayHasStoredIsNotSealedByALaterWrite() {
        ObjectNode stored = annotated("Pod", "80=1001");
        ObjectNode withOldSeal = write(ADMIN, null, stored);

        assertThat(write(ADMIN, stored, stored)).isEqualTo(stored);
        assertThat(write(EDITOR, stored, withOldSeal)).isEqualTo(stored);
        assertThat(warnings).hasSize(2).allMatch(each -> each.contains("has no effect"));
    }

    @Test
    void aWebhookCannotSetIt() {
        ObjectNode sealed = write(ADMIN, null, annotated("Pod", "80=1001"));

        webhook = object -> annotations(object).put(PORTS, "80=1002");
        assertThatThrownBy(() -> write(ADMIN, null, sealed))
                .hasMessageContaining("admission may not set");
        assertThatThrownBy(() -> write(EDITOR, null, object("ReplicaSet")))
                .hasMessageContaining("admission may not set");
        webhook = object -> annotations(object).setAll(annotations(sealed));
        assertThatThrownBy(() -> write(EDITOR, null, object("Pod")))
                .hasMessageContaining("only an administrator");
    }

    @Test
    void aReplicaSetHoldsOnlyTheSealedValueOfItsDeployment() {
        ObjectNode copy =
                write(ADMIN, null, annotated("Deployment", "80=1001")).put("kind", "ReplicaSet");
        copy.withArray("/metadata/ownerReferences")
                .addObject()
                .put("name", "a")
                .put("controller", true);
        assertThat(write(EDITOR, null, copy)).isEqualTo(copy);

        annotations(copy).put(PORTS, "80=1002");
        assertThat(annotations(write(EDITOR, null, copy))).isEmpty();
    }

    @Test
    void templatesAndBindingsMayNotHaveIt() {
        Map.of(
                        "Deployment",
                        "/spec/template",
                        "CronJob",
                        "/spec/jobTemplate/spec/template",
                        "PodTemplate",
                        "/template",
                        "Binding",
                        "")
                .forEach((kind, holder) -> {
                    ObjectNode object = object(kind);
                    object.withObject(holder + "/metadata/annotations").put(PORTS, "80=1001");
                    assertThatThrownBy(() -> write(ADMIN, null, object))
                            .hasMessageContaining("may not have the annotation");
                });
        ObjectNode binding = object("Binding");
        annotations(binding).put(SEAL, "x");
        assertThatThrownBy(() -> write(EDITOR, null, binding)).hasMessageContaining("its seal");
    }

    @Test
    void aWrongValueIsRefusedWithItsField() {
        assertThatThrownBy(() -> write(ADMIN, null, annotated("Pod", "80=example.org:1")))
                .hasMessageContainingAll(
                        "metadata.annotations[" + PORTS, "is not a loopback address");
        assertThatThrownBy(() -> write(ADMIN, null, annotated("Pod", "web=1")))
                .hasMessageContaining("the Pod has no port web");
        assertThatThrownBy(() -> write(ADMIN, null, annotated("Service", "80=1")))
                .hasMessageContaining("the Service has no port 80");
    }

    private ObjectNode write(User user, @Nullable ObjectNode old, ObjectNode given) {
        ObjectNode object = given.deepCopy();
        var request =
                new AdmissionRequest(
                        old == null
                                ? AdmissionRequest.Operation.CREATE
                                : AdmissionRequest.Operation.UPDATE,
                        new GroupVersionResource("", "v1", "objects"),
                        new GroupVersionKind("", "v1", object.path("kind").asText()),
                        NAME.namespace(),
                        NAME.name(),
                        "",
                        object,
                        old,
                        user,
                        false,
                        warnings::add,
                        object::objectNode);
        var mutating =
                new AdmissionPlugin() {
                    @Override
                    public void mutate(AdmissionRequest any, MutationRounds rounds) {
                        webhook.accept(object);
                        rounds.requestSecond();
                    }
                };
        var chain = new AdmissionChain(List.of(plugin, mutating));
        chain.mutate(request);
        chain.validate(request);
        return object;
    }

    private static ObjectNode object(String kind) {
        return JsonNodeFactory.instance.objectNode().put("kind", kind);
    }

    private static ObjectNode annotated(String kind, String value) {
        ObjectNode object = object(kind);
        annotations(object).put(PORTS, value);
        return object;
    }

    private static ObjectNode annotations(ObjectNode object) {
        return object.withObject("/metadata/annotations");
    }

    private static final class MastersOnly implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            return user.groups().contains(User.MASTERS)
                    ? new Decision.Allowed("")
                    : new Decision.NoOpinion("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }
}
