package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.controller.StorageProtectionController.StorageProtectionReconciler;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageProtectionControllerTest extends EngineFixture {
    private static final String CLAIM =
            "{'metadata':{'name':'%s'},'spec':{'accessModes':['ReadWriteOnce'],"
                    + "'resources':{'requests':{'storage':'1Gi'}}%s}}";

    private final ResourceCatalog guarded =
            BuiltInKinds.catalog(
                    new ResourceDependencies(
                            new KindSchemas(schemas),
                            new AdmissionChain(List.of(new StorageProtection())),
                            InstantSource.fixed(NOW),
                            new Random(7)),
                    stores);
    private final StorageProtectionReconciler reconciler = new StorageProtectionReconciler(guarded);
    private final Resource claims = find("", "persistentvolumeclaims");
    private final Resource volumes = find("", "persistentvolumes");
    private final Resource pods = find("", "pods");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'nodeName':'n','volumes':[{'name':'v','persistentVolumeClaim':"
                        + "{'claimName':'p-v'}}]|true",
                "'volumes':[{'name':'v','persistentVolumeClaim':{'claimName':'p-v'}}]|false",
                "'nodeName':'n','volumes':[{'name':'v','persistentVolumeClaim':{'claimName':'o'}}]"
                        + "|false",
                "'nodeName':'n','volumes':[{'name':'v','ephemeral':{'volumeClaimTemplate':{'spec':"
                        + "{'accessModes':['ReadWriteOnce'],"
                        + "'resources':{'requests':{'storage':'1Gi'}}}}}}]|true"
            })
    void aDeletedClaimStaysWhileAPodOnANodeHasIt(String spec, boolean used) {
        create(claims, CLAIM.formatted("p-v", ""));
        create(
                pods,
                "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'a','image':'i'}],%s}}"
                        .formatted(spec));
        delete(claims, "default", "p-v");

        assertThat(release(claims, "default", "p-v")).isEqualTo(!used);
        assertThat(names(claims)).hasSize(used ? 1 : 0);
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
        try (var _ = StorageProtectionController.start(guarded)) {
            create(claims, CLAIM.formatted("a", ""));
            delete(claims, "default", "a");

            eventually(() -> names(claims).isEmpty());
        }
    }

    private boolean release(Resource resource, String namespace, String name) {
        return reconciler.release(
                resource.definition().resource(), new NamespacedName(namespace, name));
    }

    private void setPhase(String phase) {
        volumes.patch(
                RequestContext.GATEWAY,
                new NamespacedName("", "v"),
                "status",
                current -> {
                    var changed = current.deepCopy();
                    changed.withObjectProperty("status").put("phase", phase);
                    return changed;
                },
                WriteOptions.DEFAULT);
    }

    private static void delete(Resource resource, String namespace, String name) {
        resource.delete(
                RequestContext.GATEWAY,
                new NamespacedName(namespace, name),
                ApiDeleteOptions.DEFAULT);
    }

    private static List<String> names(Resource resource) {
        return names(resource.list("", ListOptions.ALL));
    }

    private Resource find(String group, String plural) {
        return guarded.find(new GroupVersionResource(group, "v1", plural)).orElseThrow();
    }
}
