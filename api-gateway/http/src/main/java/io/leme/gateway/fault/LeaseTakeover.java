package io.leme.gateway.fault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets another holder take a Lease just before its holder renews it. The other one never renews
/// it, and releases it when the rule is deleted.
record LeaseTakeover(
        Resource leases, NamespacedName name, InjectedFault fault, InstantSource wallClock) {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("fault-injection");
    private static final GroupResource LEASES = new GroupResource("coordination.k8s.io", "leases");
    private static final Logger LOG = LoggerFactory.getLogger(LeaseTakeover.class);

    /// Does nothing unless the request is a renewal.
    ///
    /// @param sent the object that the request would write
    /// @throws ApiException Conflict, after the takeover
    void interrupt(ObjectNode present, ObjectNode sent) {
        String holder = holder(present);
        boolean renews =
                !holder.isEmpty() && !holder.equals(rival()) && holder.equals(holder(sent));
        if (!renews || !fault.target().resource().equals(LEASES)) {
            return;
        }
        if (fault.inject(
                "taken by %s for %ds, answered with 409".formatted(rival(), fault.seconds()))) {
            change(this::take);
            fault.rule().undoAtStop(name, this::release);
            throw new ApiException(fault.signed(ApiErrors.modified(LEASES, name.name())));
        }
    }

    private String rival() {
        return "faultrule-" + fault.rule().name();
    }

    /// Clients compare these times with their own clocks, so they are not those of the cluster.
    private void take(ObjectNode lease) {
        String now = KubernetesTime.microseconds(wallClock.instant());
        ObjectNode spec = lease.withObjectProperty("spec");
        spec.put("holderIdentity", rival())
                .put("leaseDurationSeconds", fault.seconds())
                .put("acquireTime", now)
                .put("renewTime", now)
                .put("leaseTransitions", spec.path("leaseTransitions").asInt(0) + 1);
    }

    /// Releases as client-go does, with no holder and the shortest duration.
    private void release() {
        try {
            change(lease -> {
                if (holder(lease).equals(rival())) {
                    lease.withObjectProperty("spec")
                            .put("holderIdentity", "")
                            .put("leaseDurationSeconds", 1);
                }
            });
        } catch (ApiException failure) {
            if (!failure.is(StatusReason.NOT_FOUND)) {
                LOG.warn(
                        "The Lease {} stays taken until it expires: {}",
                        name,
                        failure.getMessage());
            }
        }
    }

    private void change(Consumer<ObjectNode> edit) {
        ObjectPatch patch =
                current -> {
                    ObjectNode lease = current.deepCopy();
                    edit.accept(lease);
                    return lease;
                };
        var _ = leases.patch(CONTEXT, name, "", patch, WriteOptions.DEFAULT);
    }

    private static String holder(ObjectNode lease) {
        return lease.at("/spec/holderIdentity").asText("");
    }
}
