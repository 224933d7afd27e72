package io.leme.gateway.admission;

import io.leme.machinery.meta.WriteGuard;
import java.util.List;

/// Changes or validates objects before they are written.
public interface AdmissionPlugin {
    /// Changes `request.object()` in place, or rejects the request.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException to reject it
    default void mutate(AdmissionRequest request) {}

    /// Changes the object in one of at most two rounds. Plugins that need not know which one it is
    /// have only the method above.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException to reject the request
    default void mutate(AdmissionRequest request, MutationRounds rounds) {
        mutate(request);
    }

    /// Validates the final object; changes nothing.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException to reject it
    default void validate(AdmissionRequest request) {}

    /// Reserves what the write of a validated object uses up.
    ///
    /// @return the guards of the write, which fail once a reservation is lost
    /// @throws io.leme.machinery.meta.status.ApiException to reject the request
    default List<WriteGuard> reserve(AdmissionRequest request) {
        return List.of();
    }

    /// Whether the plugin also sees the operation `CONNECT`.
    default boolean handlesConnect() {
        return false;
    }

    /// Called when a validated request was not written after all.
    default void writeAbandoned(AdmissionRequest request) {}
}
