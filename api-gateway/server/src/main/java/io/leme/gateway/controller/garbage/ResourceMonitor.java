package io.leme.gateway.controller.garbage;

import io.leme.gateway.controller.FollowedResource;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;

/// Reports the changes of one resource to the collector, without its present objects.
///
/// Threads: its own one makes the calls.
final class ResourceMonitor implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final FollowedResource resource;
    private final GarbageCollector collector;
    private final ResourceReflector follower;

    /// Whether a watch has been opened so far.
    private volatile boolean started;

    private volatile boolean withdrawn;

    ResourceMonitor(Resource first, GarbageCollector collector) {
        this.resource = new FollowedResource(first);
        this.collector = collector;
        this.follower =
                new ResourceReflector(
                        resource,
                        ListOptions.CHANGES,
                        new ResourceReflector.Pauses(PAUSE, PAUSE),
                        "garbage-" + resource.definition().resource().resource(),
                        this::handle);
    }

    FollowedResource resource() {
        return resource;
    }

    boolean isStarted() {
        return started;
    }

    boolean isWithdrawn() {
        return withdrawn;
    }

    void start() {
        follower.start();
    }

    /// Stops after the present watch, which still reports the deletions of a withdrawn kind.
    void withdraw() {
        withdrawn = true;
    }

    @Override
    public void close() {
        follower.close();
    }

    private void handle(ObjectWatch open) throws InterruptedException {
        boolean hasMissedChanges = started;
        started = true;
        if (!withdrawn || !hasMissedChanges) {
            collector.watching(this, hasMissedChanges);
            while (open.next() instanceof WatchSignal.Changed change) {
                collector.changed(resource, change);
            }
        }
        if (withdrawn) {
            collector.ended(this);
        }
    }
}
