package io.leme.gateway.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.controller.QuotaFences;
import io.leme.gateway.controller.ResourceQuotaController;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.Samples;
import io.leme.gateway.webhook.NoServices;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.pki.ProviderServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// The resource engine with the admission plugins of a configuration file. Objects are in YAML.
abstract class ConfiguredAdmissionFixture extends AdmissionFixture {
    static final String CONFIG = "apiVersion: apiserver.config.k8s.io/v1";

    @TempDir Path folder;
    final RequestMetrics metrics = new RequestMetrics(() -> 0);
    Features features = Features.STANDARD;

    /// Those of the last request.
    Map<String, String> annotations = Map.of();

    private final Closer closer = new Closer();

    @AfterEach
    void close() {
        closer.close();
    }

    /// Switches on one plugin, and those of webhooks and policies.
    AdmissionWiring.Chains start(BuiltInPlugin plugin, String section) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("admission.yaml"),
                        ("{%s, kind: AdmissionConfiguration, plugins: [{name: %s,"
                                        + " configuration: {%s}}]}")
                                .formatted(CONFIG, plugin.nameInKubernetes(), section));
        var plugins =
                EnumSet.of(
                        plugin, BuiltInPlugin.VALIDATING_POLICY, BuiltInPlugin.VALIDATING_WEBHOOK);
        var inputs =
                new AdmissionWiring.Inputs(
                        new AdmissionSettings(plugins, true, Optional.of(file), 20, 40),
                        new ReleaseSettings(features, ReleaseSettings.STANDARD.runtimeConfig()),
                        lookup,
                        PrivilegedGroupAuthorizer.ALWAYS_ALLOW,
                        metrics,
                        new Random(7),
                        () -> 0);
        var rules = closer.add(new AdmissionRules(inputs, types, new NoServices()));
        var quotas =
                closer.add(
                        new ResourceQuotaController(
                                lookup.catalog(),
                                new QuotaFences(stores),
                                InstantSource.fixed(NOW),
                                () -> 0));
        AdmissionWiring.Chains chains = new AdmissionWiring(inputs).chains(rules, quotas);
        chains.gate().openWhen(() -> true);
        use(chains.writes().plugins().toArray(AdmissionPlugin[]::new));
        var _ = rules.follow(lookup.catalog().get());
        return chains;
    }

    /// Creates an object as a user, whose request is audited.
    ///
    /// @param fields of the object
    ObjectNode send(String user, String plural, String namespace, String fields) {
        var audit = new AuditAnnotations(AuditLevel.REQUEST);
        var context = new RequestContext(new User(user, "", List.of()), warnings::add);
        warnings.clear();
        try {
            return audit.around(() ->
                    find(plural)
                            .create(
                                    context,
                                    namespace,
                                    ProviderServer.yaml("{" + fields + "}"),
                                    WriteOptions.DEFAULT)
                            .tree());
        } finally {
            annotations = audit.toMap();
        }
    }

    void namespace(String name, String metadata) {
        send("anna", "namespaces", "", "metadata: {name: %s, %s}".formatted(name, metadata));
    }

    ObjectNode pod(String user, String namespace, String spec) {
        return send(
                user,
                "pods",
                namespace,
                "metadata: {name: p%d}, spec: {containers: [{name: c, image: i}], %s}"
                        .formatted(lookup.all(ObjectLookup.PODS, namespace).size(), spec));
    }

    double metric(String name, String... labels) {
        return new Samples(metrics.scrape()).sum(name, labels);
    }
}
