package io.leme.controllers;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.function.Consumer;

/// Checks for [ClusterFixture#intercept] that play a webhook which refuses some objects.
public final class Refusals {
    private Refusals() {}

    /// Refuses the requests of a type about a kind that contain a text, such as a name.
    public static Consumer<ApiRequest> of(
            Class<? extends ApiRequest> type, ApiKind kind, String text) {
        return request -> {
            if (type.isInstance(request)
                    && request.kind().equals(kind)
                    && request.toString().contains(text)) {
                throw ApiErrors.of(StatusReason.FORBIDDEN, "denied");
            }
        };
    }
}
