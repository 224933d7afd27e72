package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;

/// Finds the kinds to which an autoscaler refers.
public final class ReferencedKinds {
    private ReferencedKinds() {}

    /// Only the group of the reference must be served, as in Kubernetes: for a version that is not,
    /// `v1` is tried.
    ///
    /// @throws ApiException NotFound if there is no such kind
    public static ApiKind of(ApiClient client, JsonNode reference) {
        String kind = reference.path("kind").asText();
        String apiVersion = reference.path("apiVersion").asText();
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        String unknown = "no matches for kind \"" + kind + "\" in group \"" + group + "\"";
        return client.discover(apiVersion, kind)
                .or(() -> client.discover(group.isEmpty() ? "v1" : group + "/v1", kind))
                .orElseThrow(() -> ApiErrors.of(StatusReason.NOT_FOUND, unknown));
    }
}
