package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.IdempotentCreator;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.NamespaceFinalizers;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.pki.PemFiles;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles one namespace. An active one gets its service account `default` and the config map
/// with the CA certificate; a terminating one is emptied and then finalized.
///
/// In a full cluster three controllers do this. The gateway does it itself, so that `kubectl delete
/// namespace` completes without them. Several gateways, and those controllers, may work at once,
/// because every step is idempotent.
final class NamespaceReconciler {
    static final RequestContext CONTROLLER = RequestContext.ofController("namespace-controller");

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceReconciler.class);
    static final GroupVersionResource SERVICE_ACCOUNTS =
            new GroupVersionResource("", "v1", "serviceaccounts");
    static final String DEFAULT_ACCOUNT = "default";
    static final GroupVersionResource CONFIG_MAPS =
            new GroupVersionResource("", "v1", "configmaps");
    static final String CA_CONFIG_MAP = "kube-root-ca.crt";
    private static final String CA_DESCRIPTION =
            "The authorities by which pods verify the API server at kubernetes.default.svc.";

    private final Supplier<ResourceCatalog> catalogs;
    private final NamespaceControllerSettings settings;
    private final InstantSource clock;
    private final IdempotentCreator ensuring;
    private final Resource namespaces;

    /// @param catalogs supplies the current catalog
    /// @param clock for the times of conditions
    NamespaceReconciler(
            Supplier<ResourceCatalog> catalogs,
            NamespaceControllerSettings settings,
            InstantSource clock) {
        this.catalogs = catalogs;
        this.settings = settings;
        this.clock = clock;
        this.ensuring = new IdempotentCreator(catalogs.get(), ControllerWrites.OPTIONS);
        this.namespaces = ensuring.resource(SystemObjectsBootstrap.NAMESPACES);
    }

    /// Creates what an active namespace lacks.
    ///
    /// @return whether nothing is left to be done until the namespace changes again
    boolean reconcileActive(String name) {
        try {
            if (namespaces.get(new NamespacedName("", name), "").meta().isTerminating()) {
                return true;
            }
            if (settings.createsServiceAccounts()) {
                ensuring.ensure(
                        SERVICE_ACCOUNTS,
                        name,
                        SystemObjectsBootstrap.object("v1", "ServiceAccount", DEFAULT_ACCOUNT));
            }
            settings.rootAuthorities().ifPresent(own -> publish(own.get(), name));
            return true;
        } catch (ApiException failure) {
            return failure.is(StatusReason.NOT_FOUND) || failure.is(StatusReason.FORBIDDEN);
        }
    }

    /// Keeps the CAs of other servers, because pods may reach any of them.
    private void publish(AuthorityBundle own, String namespace) {
        ObjectNode map = SystemObjectsBootstrap.object("v1", "ConfigMap", CA_CONFIG_MAP);
        map.withObject("/metadata/annotations").put("kubernetes.io/description", CA_DESCRIPTION);
        String text = PemFiles.bundle(own.current());
        map.putObject("data").put("ca.crt", text);
        ensuring.ensure(CONFIG_MAPS, namespace, map);
        Resource maps = ensuring.resource(CONFIG_MAPS);
        var name = new NamespacedName(namespace, CA_CONFIG_MAP);
        ObjectNode stored = maps.get(name, "").copy();
        if (bundle(stored).equals(text)) {
            return;
        }
        List<X509Certificate> published = AuthorityBundle.parse(bundle(stored));
        List<X509Certificate> merged = own.mergedInto(published);
        if (merged.equals(published)) {
            return;
        }
        stored.putObject("data").put("ca.crt", PemFiles.bundle(merged));
        maps.update(RequestContext.GATEWAY, name, "", stored, ControllerWrites.OPTIONS);
        if (namespace.equals("kube-system")
                && merged.size() > own.current().size()
                && Collections.disjoint(published, own.current())) {
            LOG.warn(
                    "The cluster has another CA than this gateway, so pods now trust both. Gateways"
                            + " of one store need the same pki/. If the other CA is"
                            + " no longer in use,"
                            + " delete the config map {} in all namespaces.",
                    CA_CONFIG_MAP);
        }
    }

    /// The certificates in a config map [#CA_CONFIG_MAP].
    static String bundle(ObjectNode map) {
        return map.path("data").path("ca.crt").asText();
    }

    /// Deletes the content of a terminating namespace, and removes the finalizer once it is empty.
    ///
    /// @return whether nothing is left to be done until the namespace changes again
    boolean reconcileTerminating(String name) {
        if (!settings.finalizesNamespaces()) {
            return true;
        }
        try {
            ApiObject namespace = namespaces.get(new NamespacedName("", name), "");
            boolean held =
                    NamespaceFinalizers.of(namespace.tree())
                            .contains(NamespaceFinalizers.KUBERNETES);
            if (!namespace.meta().isTerminating() || !held) {
                return true;
            }
            NamespaceConditionUpdater remains =
                    new NamespaceDeletion(namespace, namespaces, catalogs.get(), settings)
                            .deleteContent();
            updateStatus(remains.isEmpty() ? removeFinalizer(namespace) : namespace, remains);
            return remains.isEmpty();
        } catch (ApiException failure) {
            return failure.is(StatusReason.NOT_FOUND);
        }
    }

    /// Updates the status conditions of a namespace that still exists.
    private void updateStatus(ApiObject namespace, NamespaceConditionUpdater remains) {
        ObjectNode updated = namespace.copy();
        if (remains.writeTo(updated, clock.instant())) {
            namespaces.update(
                    CONTROLLER, namespace.name(), "status", updated, ControllerWrites.OPTIONS);
        }
    }

    /// Removes the finalizer of Kubernetes; those of others stay.
    private ApiObject removeFinalizer(ApiObject namespace) {
        List<String> others = NamespaceFinalizers.of(namespace.tree());
        others.remove(NamespaceFinalizers.KUBERNETES);
        ObjectNode released = namespace.copy();
        ObjectNode spec = released.withObjectProperty("spec");
        spec.remove("finalizers");
        others.forEach(each -> spec.withArrayProperty("finalizers").add(each));
        return namespaces
                .update(
                        CONTROLLER,
                        namespace.name(),
                        "finalize",
                        released,
                        ControllerWrites.OPTIONS)
                .object();
    }
}
