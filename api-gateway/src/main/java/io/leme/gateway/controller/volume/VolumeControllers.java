package io.leme.gateway.controller.volume;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class VolumeControllers {
    private VolumeControllers() {}

    public static void register(ControllerContext context) {}
}
