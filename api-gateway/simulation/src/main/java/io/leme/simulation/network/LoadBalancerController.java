package io.leme.simulation.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ServiceType;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;

/// Gives each load balancer an address at which nothing listens, so that tools that wait for one go
/// on. The API removes it when the type of the Service changes.
public final class LoadBalancerController {
    private final Informer services;
    private final ControllerContext context;

    private LoadBalancerController(ControllerContext context) {
        this.context = context;
        this.services = context.informer(ApiKind.SERVICE);
    }

    public static void register(ControllerContext context) {
        var self = new LoadBalancerController(context);
        context.controller("load-balancer", 2, self::sync)
                .watch(
                        self.services,
                        change -> change.object().asService().is(ServiceType.LOAD_BALANCER));
    }

    private void sync(NamespacedName key) {
        services.get(key)
                .filter(service -> !service.isTerminating())
                .flatMap(LoadBalancer::of)
                .filter(balancer -> !balancer.address().equals(balancer.unroutedAddress()))
                .ifPresent(this::provide);
    }

    private void provide(LoadBalancer balancer) {
        ApiClient client = context.clientOf("service-controller");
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
        context.events(client, "service-controller")
                .normal(written, "SimulatedLoadBalancer", message);
    }
}
