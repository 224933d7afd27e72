package io.leme.simulation.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;

/// Gives a simulated address to each Ingress that has none.
///
/// To keep ingresses out of the cluster's start, it begins to watch them with the first Service
/// that a user creates, or else shortly after the start.
public record IngressAddresses(Informer ingresses, ApiClient client, EventRecorder events) {
    static final ApiKind INGRESS = ApiKind.v1("networking.k8s.io", "Ingress", "ingresses");

    /// Reserved for documentation, so it leads to no real host.
    private static final String ADDRESS = "192.0.2.1";

    private static final String NAME = "ingress-controller";
    private static final Duration LATEST_BEGIN = Duration.ofSeconds(2);
    private static final NamespacedName API_SERVICE = new NamespacedName("default", "kubernetes");

    public static void register(ControllerContext context) {
        var component = new DeferredComponent(context, NAME, IngressAddresses::begin);
        component.startWithService(service -> !service.key().equals(API_SERVICE));
        component.startAfter(LATEST_BEGIN);
    }

    private static void begin(ControllerContext context) {
        ApiClient client = context.administrator("system:leme:ingress-controller");
        // All controllers would wait for the informer of a kind that is not served.
        if (client.discover(INGRESS).isPresent()) {
            var self =
                    new IngressAddresses(
                            context.informer(INGRESS), client, context.events(client, NAME));
            context.controller("ingress", 2, self::sync)
                    .watch(self.ingresses, change -> needsAddress(change.object()));
        }
    }

    private void sync(NamespacedName key) {
        ingresses.get(key).filter(IngressAddresses::needsAddress).ifPresent(this::provide);
    }

    private static boolean needsAddress(KubeObject ingress) {
        return !ingress.isTerminating() && ingress.status().at("/loadBalancer/ingress").isEmpty();
    }

    private void provide(KubeObject ingress) {
        ObjectNode status = ingress.copyOfStatus();
        status.putObject("loadBalancer").putArray("ingress").addObject().put("ip", ADDRESS);
        String message =
                ("The address %s is simulated, and nothing listens there."
                                + " With %s the Ingress gets none")
                        .formatted(ADDRESS, SimulationSettings.STRICT_FLAG);
        events.normal(client.updateStatus(ingress, status), "SimulatedIngress", message);
    }
}
