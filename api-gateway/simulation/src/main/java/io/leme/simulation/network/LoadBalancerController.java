package io.leme.simulation.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ServiceType;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;

/// Gives each load balancer an address at which nothing listens, so that tools that wait for one go
/// on. The API removes it when the type of the Service changes.
public final class LoadBalancerController extends ObjectController {
    private LoadBalancerController(ControllerContext context) {
        super(context, ApiKind.SERVICE, 2, "service-controller");
    }

    public static void register(ControllerContext context) {
        var self = new LoadBalancerController(context);
        self.controller.watch(
                self.objects, change -> change.object().asService().is(ServiceType.LOAD_BALANCER));
    }

    @Override
    protected void sync(KubeObject service) {
        LoadBalancer.of(service)
                .filter(_ -> !service.isTerminating())
                .filter(balancer -> !balancer.address().equals(balancer.unroutedAddress()))
                .ifPresent(this::provide);
    }

    private void provide(LoadBalancer balancer) {
        ObjectNode status = balancer.service().copyOfStatus();
        LoadBalancer.setAddress(status, balancer.unroutedAddress());
        KubeObject written = client.updateStatus(balancer.service(), status);
        String message =
                "The address "
                        + balancer.unroutedAddress()
                        + " is simulated, and nothing listens there without "
                        + NetworkSettings.PROXY_FLAG
                        + ". With "
                        + SimulationSettings.STRICT_FLAG
                        + " the Service gets none";
        events.normal(written, "SimulatedLoadBalancer", message);
    }
}
