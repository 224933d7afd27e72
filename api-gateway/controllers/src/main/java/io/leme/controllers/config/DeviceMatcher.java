package io.leme.controllers.config;

import com.fasterxml.jackson.databind.JsonNode;

/// Evaluates the CEL expressions by which claims and classes select devices.
///
/// Threads: any.
@FunctionalInterface
public interface DeviceMatcher {
    /// @param device an entry of `spec.devices` of a ResourceSlice
    /// @throws ApiException with the error of the expression
    boolean matches(String expression, String driver, JsonNode device);
}
