package io.leme.gateway.controller.job;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class JobController {
    private JobController() {}

    public static void register(ControllerContext context) {}
}
