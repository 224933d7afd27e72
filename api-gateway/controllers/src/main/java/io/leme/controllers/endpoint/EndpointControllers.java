package io.leme.controllers.endpoint;

import io.leme.controllers.informer.ControllerContext;

/// Registers the controllers of EndpointSlices and Endpoints.
public final class EndpointControllers {
    private EndpointControllers() {}

    public static void register(ControllerContext context) {
        new EndpointSliceController(context).watch(context);
        new EndpointsController(context).watch(context);
        new EndpointMirroringController(context).watch();
    }
}
