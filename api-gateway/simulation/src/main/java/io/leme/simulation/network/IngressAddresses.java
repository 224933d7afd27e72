package io.leme.simulation.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Duration;
import java.util.List;

/// Gives each Ingress without an address that of an ingress controller that does not exist.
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

    private final ControllerContext parent;
    private final ControllerContext.Shared shared;
    private volatile boolean begun;

    private IngressAddresses(ControllerContext parent, ControllerContext.Shared shared) {
        this.parent = parent;
        this.shared = shared;
    }

    public static void register(ControllerContext context, ControllerContext.Shared shared) {
        var self = new IngressAddresses(context, shared);
        Controller starter = context.controller("ingress-start", 1, _ -> self.begin());
        starter.watch(
                context.informer(ApiKind.SERVICE),
                change -> !self.begun && !change.object().key().equals(API_SERVICE));
        starter.enqueueAfterWallTime(API_SERVICE, LATEST_BEGIN);
    }

    private void begin() {
        // All controllers would wait for the informer of a kind that is not served.
        if (begun || parent.client(USER).discover(INGRESS.apiVersion(), INGRESS.kind()).isEmpty()) {
            return;
        }
        begun = true;
        var context = new ControllerContext(shared, "ingress-controller");
        parent.onStop(context::close);
        Informer ingresses = context.informer(INGRESS);
        context.controller(
                        "ingress",
                        2,
                        key ->
                                ingresses
                                        .get(key)
                                        .filter(IngressAddresses::needsAddress)
                                        .ifPresent(ingress -> provide(context, ingress)))
                .watch(ingresses, change -> needsAddress(change.object()));
        try {
            context.start();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
