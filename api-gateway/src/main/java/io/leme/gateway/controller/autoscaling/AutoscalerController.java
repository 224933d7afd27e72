package io.leme.gateway.controller.autoscaling;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class AutoscalerController {
    private AutoscalerController() {}

    public static void register(ControllerContext context) {}
}
