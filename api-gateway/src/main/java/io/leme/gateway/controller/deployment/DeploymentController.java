package io.leme.gateway.controller.deployment;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class DeploymentController {
    private DeploymentController() {}

    public static void register(ControllerContext context) {}
}
