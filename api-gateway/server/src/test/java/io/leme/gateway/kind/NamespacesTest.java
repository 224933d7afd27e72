package io.leme.gateway.kind;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.controller.AuthorityBundle;
import io.leme.gateway.controller.NamespaceController;
import io.leme.gateway.controller.NamespaceControllerSettings;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How namespaces begin and end.
class NamespacesTest extends EngineFixture {
    private static NamespaceControllerSettings chores;

    @BeforeAll
    static void createAuthority(@TempDir Path folder) {
        var keys = PkiDirectory.open(folder, InstantSource.fixed(NOW), new SecureRandom());
        var bundle =
                new AuthorityBundle(PemFiles.certificates(keys.authorityCertificate()), Set.of());
        chores =
                new NamespaceControllerSettings(
                        true, true, Optional.of(() -> bundle), _ -> false, _ -> _ -> false);
    }

    @Test
    void aDeletedNamespaceTakesItsContentsAlong() {
        createIn(namespaces, "", "{'metadata':{'name':'team'}}");
        createIn(configMaps, "team", "{'metadata':{'name':'a'}}");
        ApiObject held =
                createIn(configMaps, "team", "{'metadata':{'name':'h','finalizers':['x.y/hold']}}");
        assertRefused(
                403,
                "namespaces \"default\" is forbidden: this namespace may not be deleted",
                () -> delete("default"));

        delete("team");
        assertThat(namespaces.get(name("", "team"), "").tree().at("/status/phase").asText())
                .isEqualTo("Terminating");
        assertRefused(
                403,
                "configmaps \"b\" is forbidden: unable to create new content in namespace team "
                        + "because it is being"
                        + " terminated",
                () -> createIn(configMaps, "team", "{'metadata':{'name':'b'}}"));
        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(() -> told("NamespaceFinalizersRemaining").contains("x.y/hold in 1 "));
            assertThat(told("NamespaceContentRemaining")).contains("configmaps. has 1 resource");
            assertThat(names(configMaps.list("team", ListOptions.ALL))).containsExactly("h");
            patch(held, PatchType.MERGE_PATCH, "{'metadata':{'finalizers':null}}");
            eventually(() -> !isThere("team"));
            eventually(() -> hasDefaultAccount("kube-system"));
            eventually(() ->
                    names(configMaps.list("kube-system", ListOptions.ALL))
                            .contains("kube-root-ca.crt"));
        }
        assertThat(configMaps.list("team", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void anUnreadableValueHoldsUpItsNamespaceButNoOtherObject() {
        createIn(namespaces, "", "{'metadata':{'name':'team'}}");
        createIn(configMaps, "team", "{'metadata':{'name':'a'}}");
        keys.put("/registry/configmaps/team/damaged", new byte[] {1}, 0);

        delete("team");
        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(() -> told("NamespaceDeletionContentFailure").contains("team/damaged"));
            assertThat(configMaps.listReadable("team", ListOptions.ALL).items()).isEmpty();

            configMaps.deleteUnreadable(name("team", "damaged"), false);
            eventually(() -> !isThere("team"));
        }
    }

    @Test
    void anUnreadableDefinitionHoldsUpEveryNamespace() {
        createIn(namespaces, "", "{'metadata':{'name':'team'}}");
        Resource definitions = resource("apiextensions.k8s.io", "customresourcedefinitions");
        keys.put(
                "/registry/apiextensions.k8s.io/customresourcedefinitions/boats.a.example",
                new byte[] {1},
                0);

        delete("team");
        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(() -> told("NamespaceDeletionContentFailure").contains("boats.a.example"));

            definitions.deleteUnreadable(name("", "boats.a.example"), false);
            eventually(() -> !isThere("team"));
        }
    }

    @Test
    void nothingElseIsDeletedUntilThePodsAreGone() {
        Resource pods = resource("", "pods");
        Resource policies = resource("networking.k8s.io", "networkpolicies");
        String pod =
                "{'metadata':{'name':'%s'%s},'spec':{%s'containers':[{'name':'c','image':'i'}]}}";
        createIn(namespaces, "", "{'metadata':{'name':'team'}}");
        createIn(configMaps, "team", "{'metadata':{'name':'a'}}");
        createIn(secrets, "team", "{'metadata':{'name':'s'}}");
        createIn(policies, "team", "{'metadata':{'name':'closed'},'spec':{'podSelector':{}}}");
        createIn(pods, "team", pod.formatted("free", "", ""));
        ApiObject held =
                createIn(pods, "team", pod.formatted("held", ",'finalizers':['x.y/z']", ""));
        ApiObject running = createIn(pods, "team", pod.formatted("running", "", "'nodeName':'n',"));
        List<Resource> others = List.of(configMaps, secrets, policies);

        delete("team");
        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(() -> told("NamespaceContentRemaining").contains("pods. has 2 "));
            assertThat(told("NamespaceDeletionContentFailure")).isNotEmpty();
            others.forEach(
                    each -> assertThat(each.list("team", ListOptions.ALL).items()).hasSize(1));

            mergePatch(pods, held.name(), "", "{'metadata':{'finalizers':null}}");
            eventually(() -> told("NamespaceContentRemaining").contains("pods. has 1 "));
            others.forEach(
                    each -> assertThat(each.list("team", ListOptions.ALL).items()).hasSize(1));

            GatewayWrites.deleteWithGrace(pods, running.name(), 0);
            eventually(() -> !isThere("team"));
        }
        others.forEach(each -> assertThat(each.list("team", ListOptions.ALL).items()).isEmpty());
    }

    @Test
    void theDefaultAccountAndTheRootCertificateComeBack() {
        var map = new NamespacedName("kube-system", "kube-root-ca.crt");
        BooleanSupplier published =
                () ->
                        configMaps
                                .list("kube-system", ListOptions.ALL.named(map.name()))
                                .items()
                                .stream()
                                .anyMatch(each -> each.tree().path("data").has("ca.crt"));
        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(published);
            patch(configMaps.get(map, ""), PatchType.MERGE_PATCH, "{'data':null}");
            eventually(published);
            GatewayWrites.delete(configMaps, map);
            eventually(published);
            GatewayWrites.delete(
                    resource("", "serviceaccounts"), new NamespacedName("kube-system", "default"));
            eventually(() -> hasDefaultAccount("kube-system"));
        }
    }

    @Test
    void aDeletedNamespaceIsCleanedWhenItsNoticeIsOver() {
        Duration notice = Duration.ofDays(1);
        createIn(namespaces, "", "{'metadata':{'name':'a'}}");
        createIn(configMaps, "a", "{'metadata':{'name':'m'}}");
        delete("a");

        try (NamespaceController _ = cleaner(catalog, notice, NOW)) {
            eventually(() -> hasDefaultAccount("kube-system"));
            assertThat(names(configMaps.list("a", ListOptions.ALL))).containsExactly("m");
        }
        try (NamespaceController _ = cleaner(catalog, notice, NOW.plus(notice))) {
            eventually(() -> !isThere("a"));
        }
    }

    @Test
    void aNewNamespaceIsFurnishedWhileAnotherIsEmptied() {
        CountDownLatch emptying = new CountDownLatch(1);
        ResourceCatalog slow =
                new ResourceCatalog(
                        catalog.all().stream()
                                .map(each ->
                                        each.equals(secrets)
                                                ? new Endless(each.definition(), emptying)
                                                : each)
                                .toList());
        createIn(namespaces, "", "{'metadata':{'name':'large'}}");
        delete("large");

        try (NamespaceController _ = cleaner(slow, Duration.ZERO, NOW)) {
            eventually(() -> emptying.getCount() == 0);
            createIn(namespaces, "", "{'metadata':{'name':'new'}}");
            eventually(() -> hasDefaultAccount("new"));
        }
        assertThat(isThere("large")).isTrue();
    }

    @Test
    void aNewNamespaceDoesNotWaitForTheOldOnes() {
        var checking = new CountDownLatch(1);
        var release = new Semaphore(0);
        var blocked =
                new NamespaceControllerSettings(
                        true,
                        true,
                        Optional.of(() -> {
                            if (checking.getCount() > 0) {
                                checking.countDown();
                                release.acquireUninterruptibly();
                            }
                            return chores.rootAuthorities().orElseThrow().get();
                        }),
                        _ -> false,
                        _ -> _ -> false);
        InstantSource later = InstantSource.fixed(NOW.plus(Duration.ofDays(1)));

        try (var _ = NamespaceController.start(() -> catalog, blocked, Duration.ZERO, later)) {
            try {
                eventually(() -> checking.getCount() == 0);
                String created =
                        "{'kind':'Namespace','apiVersion':'v1','metadata':{'name':'new',"
                                + "'creationTimestamp':'%s'}}".formatted(later.instant());
                keys.put("/registry/namespaces/new", JsonText.compact(tree(created)), 0);
                eventually(() -> hasDefaultAccount("new"));
                assertThat(hasDefaultAccount("kube-system")).isFalse();
            } finally {
                release.release();
            }
            eventually(() -> hasDefaultAccount("kube-system"));
        }
    }

    /// A resource whose objects take for ever to be deleted.
    private record Endless(ResourceDefinition definition, CountDownLatch begun)
            implements Resource {
        @Override
        public ResourceList list(String namespace, ListOptions options) {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
            throw ApiErrors.internal("closed");
        }
    }

    @Test
    void aNamespaceStaysForAsLongAsOthersHoldIt() {
        assertRefused(
                422,
                "Namespace \"team\" is invalid: spec.finalizers: Invalid value: \"mine\": name is "
                        + "neither a standard finalizer name nor is it fully qualified",
                () ->
                        createIn(
                                namespaces,
                                "",
                                "{'metadata':{'name':'team'},'spec':{'finalizers':['mine']}}"));
        ApiObject held =
                createIn(
                        namespaces,
                        "",
                        "{'metadata':{'name':'team'},'spec':{'finalizers':['x.y/mine']}}");
        assertThat(finalizers()).isEqualTo("[\"x.y/mine\",\"kubernetes\"]");
        delete("team");

        try (NamespaceController _ = cleaner(catalog, Duration.ZERO, NOW)) {
            eventually(() -> finalizers().equals("[\"x.y/mine\"]"));
            eventually(() -> told("NamespaceContentRemaining").contains("successfully removed"));
            GatewayWrites.update(
                    namespaces, held.name(), "finalize", tree("{'metadata':{'name':'team'}}"));
        }
        assertThat(isThere("team")).isFalse();
    }

    private static NamespaceController cleaner(
            ResourceCatalog served, Duration notice, Instant now) {
        return NamespaceController.start(() -> served, chores, notice, InstantSource.fixed(now));
    }

    private void delete(String namespace) {
        GatewayWrites.delete(namespaces, name("", namespace));
    }

    private boolean isThere(String namespace) {
        return names(namespaces.list("", ListOptions.ALL)).contains(namespace);
    }

    private String finalizers() {
        return namespaces.get(name("", "team"), "").tree().at("/spec/finalizers").toString();
    }

    /// What a condition of the namespace says; empty when it has none.
    private String told(String type) {
        for (JsonNode each : namespaces.get(name("", "team"), "").tree().at("/status/conditions")) {
            if (each.path("type").asText().equals(type)) {
                return each.path("message").asText();
            }
        }
        return "";
    }
}
