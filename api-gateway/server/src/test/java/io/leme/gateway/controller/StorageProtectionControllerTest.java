package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.controller.StorageProtectionController.StorageProtectionReconciler;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageProtectionControllerTest extends EngineFixture {
    private static final String CLAIM =
            "{'metadata':{'name':'%s'},'spec':{'accessModes':['ReadWriteOnce'],"
                    + "'resources':{'requests':{'storage':'1Gi'}}%s}}";

    private final ResourceCatalog guarded = builtInCatalog(stores, NOW, new StorageProtection());
    private final StorageProtectionReconciler reconciler = new StorageProtectionReconciler(guarded);
    private final Resource claims = find("", "persistentvolumeclaims");
    private final Resource volumes = find("", "persistentvolumes");
    private final Resource pods = find("", "pods");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    # node | volume | owns the claim | grace period | used
                    n | p-v | false | | true
                    n | p-v | true | 0 | true
                    "" | p-v | false | | false
                    n | other | false | | false
                    n | ephemeral | true | | true
                    n | ephemeral | true | 30 | true
                    n | ephemeral | true | 0 | false
                    n | ephemeral | false | | false
                    """)
    void aDeletedClaimStaysWhileAPodOnANodeUsesIt(
            String node, String volume, boolean owns, @Nullable Long grace, boolean used) {
        String source =
                volume.equals("ephemeral")
                        ? "'ephemeral':{'volumeClaimTemplate':{'spec':%s}}"
                                .formatted(tree(CLAIM.formatted("", "")).path("spec"))
                        : "'persistentVolumeClaim':{'claimName':'%s'}".formatted(volume);
        ApiObject pod =
                create(
                        pods,
                        """
                        {'metadata':{'name':'p','finalizers':['foregroundDeletion']},
                         'spec':{'containers':[{'name':'a','image':'i'}],
                           'nodeName':'%s','volumes':[{'name':'v',%s}]}}
                        """
                                .formatted(node, source));
        var claim = tree(CLAIM.formatted("p-v", ""));
        claim.withArray("/metadata/ownerReferences")
                .add(
                        tree("{'apiVersion':'v1','kind':'Pod','name':'p','controller':true}")
                                .put("uid", owns ? pod.meta().uid() : "other"));
        create(claims, claim.toString());
        if (grace != null) {
            GatewayWrites.deleteWithGrace(pods, pod.name(), grace);
        }
        delete(claims, "default", "p-v");

        assertThat(release(claims, "default", "p-v")).isEqualTo(!used);
        assertThat(names(claims)).hasSize(used ? 1 : 0);
    }

    @Test
    void aDeletedClaimStaysWhileAPodOfItsNamespaceIsUnreadable() {
        create(claims, CLAIM.formatted("a", ""));
        keys.put("/registry/pods/default/damaged", new byte[] {1}, 0);
        delete(claims, "default", "a");

        assertThatThrownBy(() -> release(claims, "default", "a")).hasMessageContaining("damaged");
        assertThat(names(claims)).containsExactly("a");
    }

    @Test
    void aClaimWithoutItsFinalizerGetsIt() {
        ApiObject claim = create(resource("", "persistentvolumeclaims"), CLAIM.formatted("a", ""));
        assertThat(claim.meta().finalizers()).isEmpty();

        try (var _ = StorageProtectionController.start(guarded, _ -> true)) {
            eventually(() -> !claims.get(claim.name(), "").meta().finalizers().isEmpty());
        }
    }

    @Test
    void aDeletedVolumeStaysWhileItIsBound() {
        createIn(
                volumes,
                "",
                "{'metadata':{'name':'v'},'spec':{'capacity':{'storage':'1Gi'},"
                        + "'accessModes':['ReadWriteOnce'],'hostPath':{'path':'/x'}}}");
        setPhase("Bound");
        delete(volumes, "", "v");

        assertThat(release(volumes, "", "v")).isFalse();
        setPhase("Released");
        assertThat(release(volumes, "", "v")).isTrue();
        assertThat(names(volumes)).isEmpty();
        assertThat(release(volumes, "", "v")).isTrue();
    }

    @Test
    void aDeletedAttributesClassStaysWhileAClaimHasIt() {
        Resource classes = find("storage.k8s.io", "volumeattributesclasses");
        createIn(classes, "", "{'metadata':{'name':'c'},'driverName':'d','parameters':{'a':'b'}}");
        create(claims, CLAIM.formatted("a", ",'volumeAttributesClassName':'c'"));
        delete(classes, "", "c");

        assertThat(release(classes, "", "c")).isFalse();
        delete(claims, "default", "a");
        assertThat(release(claims, "default", "a")).isTrue();
        assertThat(release(classes, "", "c")).isTrue();
        assertThat(names(classes)).isEmpty();
    }

    @Test
    void anUnusedClaimIsGoneSoonAfterItsDeletion() {
        try (var _ = StorageProtectionController.start(guarded, _ -> true)) {
            create(claims, CLAIM.formatted("a", ""));
            delete(claims, "default", "a");

            eventually(() -> names(claims).isEmpty());
        }
    }

    private boolean release(Resource resource, String namespace, String name) {
        return reconciler.reconcile(
                resource.definition().resource(), new NamespacedName(namespace, name));
    }

    private void setPhase(String phase) {
        GatewayWrites.edit(
                volumes,
                new NamespacedName("", "v"),
                "status",
                changed -> changed.withObjectProperty("status").put("phase", phase));
    }

    private static void delete(Resource resource, String namespace, String name) {
        GatewayWrites.delete(resource, new NamespacedName(namespace, name));
    }

    private static List<String> names(Resource resource) {
        return names(resource.list("", ListOptions.ALL));
    }

    private Resource find(String group, String plural) {
        return guarded.find(new GroupVersionResource(group, "v1", plural)).orElseThrow();
    }
}
