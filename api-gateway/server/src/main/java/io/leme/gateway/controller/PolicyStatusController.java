package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cel.PolicyTypeChecker;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.function.Supplier;

/// Writes the type errors of each generation of a `ValidatingAdmissionPolicy` into its status.
/// kube-controller-manager may run beside it, because both leave an observed generation alone.
///
/// Threads. One follows the policies and changes them. After a failure it reads them all again.
public record PolicyStatusController(Supplier<ResourceCatalog> catalog, SchemaCatalog schemas)
        implements ResourceInformer.Listener {
    private static final GroupVersionResource POLICIES =
            new GroupVersionResource(
                    "admissionregistration.k8s.io", "v1", "validatingadmissionpolicies");

    /// Runs until the result is closed.
    public static ResourceInformer start(Supplier<ResourceCatalog> catalog, SchemaCatalog schemas) {
        return ResourceInformer.start(
                catalog.get().find(POLICIES).orElseThrow(),
                new PolicyStatusController(catalog, schemas));
    }

    @Override
    public void put(NamespacedName name, ObjectNode policy) {
        if (!isObserved(policy)) {
            new CatalogLookup(catalog).edit(POLICIES, name, this::check);
        }
    }

    @Override
    public void remove(NamespacedName name) {
        // Nothing is kept about policies.
    }

    private void check(ObjectNode policy) {
        if (!isObserved(policy)) {
            policy.withObjectProperty("status")
                    .put("observedGeneration", ObjectMeta.of(policy).generation())
                    .set(
                            "typeChecking",
                            new PolicyTypeChecker(catalog.get(), schemas)
                                    .check(policy.path("spec")));
        }
    }

    private static boolean isObserved(ObjectNode policy) {
        return policy.at("/status/observedGeneration").asLong(0)
                >= ObjectMeta.of(policy).generation();
    }
}
