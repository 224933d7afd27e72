package io.leme.gateway.controller.statefulset;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class StatefulSetController {
    private StatefulSetController() {}

    public static void register(ControllerContext context) {}
}
