package io.leme.gateway.controller.garbage;

import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Reports the changes of one resource to the collector, beginning with its present objects. When
/// the watch ends, it starts again from the present state.
final class ResourceMonitor implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final ListOptions LIST_AND_WATCH =
            new ListOptions(
                    LabelSelector.EVERYTHING,
                    FieldSelector.EVERYTHING,
                    "",
                    ResourceVersionMatch.NOT_OLDER_THAN,
                    0,
                    "",
                    Optional.empty(),
                    true,
                    Optional.of(true));

    private final Resource resource;
    private final GarbageCollector collector;
    private final ResourceReflector follower;

    ResourceMonitor(Resource resource, GarbageCollector collector) {
        this.resource = resource;
        this.collector = collector;
        this.follower =
                new ResourceReflector(
                        resource,
                        LIST_AND_WATCH,
                        new ResourceReflector.Pauses(PAUSE, PAUSE),
                        "garbage-" + resource.definition().resource().resource(),
                        this::handle);
    }

    GroupResource groupResource() {
        return resource.definition().resource().groupResource();
    }

    Resource resource() {
        return resource;
    }

    void start() {
        follower.start();
    }

    @Override
    public void close() {
        follower.close();
    }

    private void handle(ObjectWatch open) throws InterruptedException {
        Set<String> present = new HashSet<>();
        var series = new TextTree.Series();
        boolean reading = true;
        while (true) {
            switch (open.next()) {
                case WatchSignal.Changed(var type, var object, _) -> {
                    ObjectMeta meta = reading ? ObjectMeta.of(object.view(series)) : object.meta();
                    OwnerGraphNode node = OwnerGraphNode.of(resource, object, meta);
                    if (reading) {
                        present.add(node.uid());
                    }
                    collector.changed(this, type, node);
                }
                case WatchSignal.Bookmark(long _, boolean initialEventsEnd) -> {
                    if (initialEventsEnd) {
                        reading = false;
                        collector.listed(this, present);
                        present.clear();
                    }
                }
                case WatchSignal.Failed _, WatchSignal.Ended _ -> {
                    return;
                }
            }
        }
    }
}
