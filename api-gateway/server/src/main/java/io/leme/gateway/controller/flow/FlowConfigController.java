package io.leme.gateway.controller.flow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/// Follows flow schemas and priority levels. As kube-apiserver does, it restores the standard ones
/// at the start and once a minute, unless the gateway changes nothing by itself.
///
/// Threads: one does all the work; two informers wake it.
public final class FlowConfigController implements AutoCloseable {
    private static final Duration RESTORE_INTERVAL = Duration.ofMinutes(1);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(1));

    private final FlowObjects objects;
    private final FlowControl flows;
    private final boolean writes;
    private final CountDownLatch attempted = new CountDownLatch(1);
    private final List<ResourceInformer> informers;
    private final WorkQueue<Step> queue;

    private enum Step {
        RESTORE,
        PUBLISH
    }

    private FlowConfigController(FlowObjects objects, FlowControl flows, boolean writes) {
        this.writes = writes;
        this.objects = objects;
        this.flows = flows;
        this.queue =
                new WorkQueue<>(
                        QueueThreads.virtual("flow-configuration"), 1, BACKOFF, this::process);
        queue.add(Step.RESTORE);
        var wake =
                new ResourceInformer.Listener() {
                    @Override
                    public void put(NamespacedName name, ObjectNode object) {
                        queue.add(Step.PUBLISH);
                    }

                    @Override
                    public void remove(NamespacedName name) {
                        queue.add(Step.PUBLISH);
                    }
                };
        this.informers =
                List.of(
                        ResourceInformer.start(objects.schemas(), wake),
                        ResourceInformer.start(objects.levels(), wake));
    }

    /// @param writes false to follow the objects as they are
    public static FlowConfigController start(
            ResourceCatalog catalog, FlowControl flows, InstantSource clock, boolean writes) {
        var objects =
                new FlowObjects(
                        find(catalog, "flowschemas"),
                        find(catalog, "prioritylevelconfigurations"),
                        clock);
        return new FlowConfigController(objects, flows, writes);
    }

    /// Waits for the end of the first attempt. If it has failed, requests are served by the
    /// standard configuration until a later one succeeds.
    public void awaitFirstAttempt() throws InterruptedException {
        attempted.await();
    }

    @Override
    public void close() {
        queue.close();
        informers.forEach(ResourceInformer::close);
        attempted.countDown();
    }

    private boolean process(Step step) {
        try {
            switch (step) {
                case RESTORE -> restore();
                case PUBLISH -> publish(ListOptions.ALL_FROM_MEMORY);
            }
            return true;
        } finally {
            attempted.countDown();
        }
    }

    private void restore() {
        queue.addAfter(Step.RESTORE, RESTORE_INTERVAL);
        try {
            if (writes) {
                objects.ensureStandard();
            }
        } finally {
            // The cache has what the informers have reported, but not yet what was just written.
            publish(ListOptions.ALL);
        }
    }

    private void publish(ListOptions fresh) {
        Collection<ObjectNode> schemas = FlowObjects.read(objects.schemas(), fresh).values();
        Map<String, ObjectNode> levels = FlowObjects.read(objects.levels(), fresh);
        flows.configure(schemas, levels.values());
        if (writes) {
            schemas.forEach(schema -> objects.reportLevel(schema, levels.keySet()));
        }
    }

    private static Resource find(ResourceCatalog catalog, String resource) {
        return catalog.find(
                        new GroupVersionResource("flowcontrol.apiserver.k8s.io", "v1", resource))
                .orElseThrow();
    }
}
