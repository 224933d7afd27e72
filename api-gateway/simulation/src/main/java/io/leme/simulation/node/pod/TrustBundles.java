package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds the ClusterTrustBundles that a pod mounts and that are not there. Few pods mount any, and
/// the kind may not be served, so they are read for each check and have no informer.
///
/// @param client that of the pod's node
public record TrustBundles(ApiClient client) {
    /// After how long a pod that waits is checked again.
    public static final Duration RETRY = Duration.ofSeconds(2);

    private static final ApiKind KIND =
            new ApiKind("certificates.k8s.io", "v1", "ClusterTrustBundle", "clustertrustbundles");

    /// For the event `FailedMount`.
    public Optional<String> mountFailure(KubeObject pod) {
        return PodChecks.setUpFailure(
                pod,
                volume ->
                        PodChecks.firstFailure(
                                volume.path("projected").path("sources"), this::absence));
    }

    private Optional<String> absence(JsonNode source) {
        JsonNode wanted = source.path("clusterTrustBundle");
        if (!wanted.isObject() || wanted.path("optional").asBoolean()) {
            return Optional.empty();
        }
        String name = wanted.path("name").asText("");
        if (!name.isEmpty()) {
            return client.find(KIND, new NamespacedName("", name)).isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "while getting ClusterTrustBundle:"
                                    + " clustertrustbundle.certificates.k8s.io \""
                                    + name
                                    + "\" not found");
        }
        boolean found =
                ApiFields.selector(wanted.path("labelSelector")).stream()
                        .flatMap(selector -> bundles(selector).stream())
                        .map(each -> each.spec().path("signerName"))
                        .anyMatch(wanted.path("signerName")::equals);
        return found
                ? Optional.empty()
                : Optional.of(
                        "combination of signerName and labelSelector matched zero"
                                + " ClusterTrustBundles");
    }

    private List<KubeObject> bundles(LabelSelector selector) {
        try {
            return client.list(KIND, "", selector);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return List.of();
        }
    }
}
