package io.leme.gateway.admission;

/// Changes or validates objects before they are written.
public interface AdmissionPlugin {
    /// Changes `request.object()` in place, or rejects the request.
    ///
    /// @throws io.leme.gateway.meta.status.ApiException to reject it
    default void mutate(AdmissionRequest request) {}

    /// Changes the object in one of at most two rounds. Plugins that need not know which one it is
    /// have only the method above.
    ///
    /// @throws io.leme.gateway.meta.status.ApiException to reject the request
    default void mutate(AdmissionRequest request, MutationRounds rounds) {
        mutate(request);
    }

    /// Validates the final object; changes nothing.
    ///
    /// @throws io.leme.gateway.meta.status.ApiException to reject it
    default void validate(AdmissionRequest request) {}

    /// Whether the plugin also sees the operation `CONNECT`.
    default boolean handlesConnect() {
        return false;
    }

    /// Called when a validated request was not written after all.
    default void writeAbandoned(AdmissionRequest request) {}
}
