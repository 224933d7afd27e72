package io.leme.gateway.controller.daemonset;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class DaemonSetController {
    private DaemonSetController() {}

    public static void register(ControllerContext context) {}
}
