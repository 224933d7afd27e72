package io.leme.simulation.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Gives a simulated address to each Ingress that has none.
///
/// To keep ingresses out of the cluster's start, it begins to watch them with the first Service
/// that a user creates, or else shortly after the start.
public final class IngressAddresses {
    static final ApiKind INGRESS = ApiKind.v1("networking.k8s.io", "Ingress", "ingresses");

    /// Reserved for documentation, so it leads to no real host.
    private static final String ADDRESS = "192.0.2.1";

    private static final Duration LATEST_BEGIN = Duration.ofSeconds(2);
    private static final NamespacedName API_SERVICE = new NamespacedName("default", "kubernetes");

    /// An administrator, because Kubernetes has no role for ingress controllers.
    private static final User USER =
            User.authenticated("system:leme:ingress-controller", "", List.of(User.MASTERS));

    private IngressAddresses() {}

    public static void register(ControllerContext context, ControllerContext.Shared shared) {
        var component =
                new DeferredComponent(
                        context, shared, "ingress-controller", IngressAddresses::begin);
        component.startWithService(service -> !service.key().equals(API_SERVICE));
        component.startAfter(LATEST_BEGIN);
    }

    private static void begin(ControllerContext context) {
        // All controllers would wait for the informer of a kind that is not served.
        if (context.client(USER).discover(INGRESS.apiVersion(), INGRESS.kind()).isEmpty()) {
            return;
        }
        Informer ingresses = context.informer(INGRESS);
        Consumer<NamespacedName> sync =
                key ->
                        ingresses
                                .get(key)
                                .filter(IngressAddresses::needsAddress)
                                .ifPresent(ingress -> provide(context, ingress));
        context.controller("ingress", 2, sync)
                .watch(ingresses, change -> needsAddress(change.object()));
    }

    private static boolean needsAddress(KubeObject ingress) {
        return !ingress.isTerminating() && ingress.status().at("/loadBalancer/ingress").isEmpty();
    }

    private static void provide(ControllerContext context, KubeObject ingress) {
        ApiClient client = context.client(USER);
        ObjectNode status = ingress.copyOfStatus();
        status.putObject("loadBalancer").putArray("ingress").addObject().put("ip", ADDRESS);
        KubeObject written = client.updateStatus(ingress, status);
        context.events(client, "ingress-controller")
                .normal(
                        written,
                        "SimulatedIngress",
                        ("The address %s is simulated, and nothing listens there. With"
                                        + " %s the Ingress gets none")
                                .formatted(ADDRESS, SimulationSettings.STRICT_FLAG));
    }
}
