package io.leme.gateway.controller.endpoint;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class EndpointControllers {
    private EndpointControllers() {}

    public static void register(ControllerContext context) {}
}
