package io.leme.simulation.scheduler;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.meta.User;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.scheduler.device.DynamicResources;
import io.leme.simulation.scheduler.volume.StorageObjects;
import java.util.List;

/// Wires the scheduler.
public final class Scheduler {
    /// The `schedulerName` of its pods, and the source of its events.
    static final String NAME = "default-scheduler";

    private Scheduler() {}

    public static void register(ControllerContext context) {
        ApiClient client =
                context.client(User.authenticated("system:kube-scheduler", "", List.of()));
        StorageObjects storage = StorageObjects.of(context);
        var inbox = new SchedulerInbox();
        var loop =
                new SchedulingLoop(
                        context,
                        storage,
                        inbox,
                        new PodBinder(context, client, storage, inbox),
                        new FailureWriter(context, client, inbox),
                        new DynamicResources(context, client, inbox));
        inbox.listen(context, storage, loop::wake);
    }
}
