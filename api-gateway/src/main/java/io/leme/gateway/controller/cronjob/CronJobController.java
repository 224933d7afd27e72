package io.leme.gateway.controller.cronjob;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class CronJobController {
    private CronJobController() {}

    public static void register(ControllerContext context) {}
}
