package io.leme.gateway.controller.disruption;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class DisruptionController {
    private DisruptionController() {}

    public static void register(ControllerContext context) {}
}
