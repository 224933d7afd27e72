package io.leme.gateway.scheduler;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class Scheduler {
    private Scheduler() {}

    public static void register(ControllerContext context) {}
}
