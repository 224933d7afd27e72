package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;

/// The spec of a service.
public record ServiceView(JsonNode spec) {
    public boolean is(ServiceType type) {
        return type.is(spec.path("type"));
    }

    /// `None` for a headless service; empty if the field is absent.
    public String clusterIp() {
        return spec.path("clusterIP").asText("");
    }

    /// @param port of a Service, an EndpointSlice or a container
    public static boolean isTcp(JsonNode port) {
        return port.path("protocol").asText("TCP").equals("TCP");
    }

    public boolean isHeadless() {
        return clusterIp().equals("None");
    }

    /// The labels of its pods; empty if others write its endpoints.
    public JsonNode selector() {
        return spec.path("selector");
    }

    public JsonNode ports() {
        return spec.path("ports");
    }
}
