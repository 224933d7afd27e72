package io.leme.controllers.scheduler.device;

import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The allocations of the plans that the informer of claims may not show yet.
///
/// Threads: the scheduling loop adds and reads; the writer releases.
final class DeviceReservations {
    private final Set<DeviceId> devices = ConcurrentHashMap.newKeySet();
    private final Map<NamespacedName, DevicePlan.Allocate> byClaim = new ConcurrentHashMap<>();

    void add(DevicePlan plan) {
        plan.allocating()
                .forEach(step -> {
                    DeviceObjects.exclusive(step.allocation()).forEach(devices::add);
                    if (step instanceof DevicePlan.Allocate allocate) {
                        byClaim.put(step.claim().key(), allocate);
                    }
                });
    }

    void release(DevicePlan plan) {
        plan.allocating()
                .forEach(step -> {
                    DeviceObjects.exclusive(step.allocation()).forEach(devices::remove);
                    byClaim.remove(step.claim().key(), step);
                });
    }

    boolean has(DeviceId device) {
        return devices.contains(device);
    }

    Optional<DevicePlan.Allocate> of(NamespacedName claim) {
        return Optional.ofNullable(byClaim.get(claim));
    }
}
