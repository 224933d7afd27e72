package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.gateway.kind.network.allocation.ClusterIpAllocator;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains the `ServiceCIDR` named `kubernetes`. As in kube-apiserver it is created from the
/// configured networks, and changed only by adding the second family.
public final class DefaultServiceCidr {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultServiceCidr.class);
    private static final WriteOptions STATUS_OPTIONS =
            new WriteOptions(
                    false, "kubernetes-service-cidr-controller", FieldValidation.WARN, true);

    private final Optional<SystemObject> object;
    private final List<String> networks;
    private final InstantSource clock;
    private boolean warned;

    public DefaultServiceCidr(
            ResourceCatalog catalog, ServiceNetwork network, InstantSource clock) {
        this.object =
                SystemObject.of(
                        catalog,
                        "networking.k8s.io",
                        "servicecidrs",
                        new NamespacedName("", ClusterIpAllocator.DEFAULT_CIDR));
        this.networks = network.ranges().stream().map(AddressRange::toString).toList();
        this.clock = clock;
    }

    public void sync() {
        object.ifPresent(this::sync);
    }

    private void sync(SystemObject cidr) {
        ObjectNode stored = cidr.maintain(this::addNetworks);
        if (!networksOf(stored).equals(networks)) {
            if (!warned) {
                LOG.warn(
                        "The ServiceCIDR kubernetes has {}, and"
                                + " --service-cluster-ip-range has {}. Delete it to have it"
                                + " created anew.",
                        networksOf(stored),
                        networks);
            }
            warned = true;
        } else if (!ObjectMeta.of(stored).isTerminating() && !hasVerdict(stored)) {
            ObjectNode ready = cidr.blank();
            ready.putObject("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", ConditionStatus.TRUE.text())
                    .put("message", "Kubernetes default Service CIDR is ready")
                    .put("lastTransitionTime", KubernetesTime.seconds(clock.instant()));
            var _ =
                    cidr.resource()
                            .apply(
                                    RequestContext.GATEWAY,
                                    cidr.name(),
                                    "status",
                                    ready,
                                    STATUS_OPTIONS);
        }
    }

    private void addNetworks(ObjectNode cidr) {
        List<String> present = networksOf(cidr);
        if (present.isEmpty() || present.equals(networks.subList(0, 1))) {
            networks.forEach(cidr.withObjectProperty("spec").putArray("cidrs")::add);
        }
    }

    private static List<String> networksOf(ObjectNode cidr) {
        return TextList.of(cidr.at("/spec/cidrs"));
    }

    /// Whether a controller has said that it is ready, or that it is not.
    private static boolean hasVerdict(ObjectNode cidr) {
        Condition ready = Condition.find(cidr.path("status"), "Ready");
        return ready.exists() && !ready.is(ConditionStatus.UNKNOWN);
    }
}
