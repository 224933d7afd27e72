package io.leme.simulation.network;

import io.leme.common.lifecycle.Waiting;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Starts a component when it is first needed, so that it adds nothing to the start of the cluster.
final class DeferredComponent {
    private final ControllerContext parent;
    private final NamespacedName name;
    private final Consumer<ControllerContext> component;
    private final Controller starter;
    private volatile boolean started;

    /// @param parent with which the component ends
    /// @param component registers its controllers
    DeferredComponent(
            ControllerContext parent, String name, Consumer<ControllerContext> component) {

        this.parent = parent;
        this.name = new NamespacedName("", name);
        this.component = component;
        this.starter = parent.controller(name + "-start", 1, _ -> start());
    }

    void startWithService(Predicate<KubeObject> needsIt) {
        starter.watch(
                parent.informer(ApiKind.SERVICE),
                change -> !started && needsIt.test(change.object()));
    }

    /// @param delay in wall time
    void startAfter(Duration delay) {
        starter.enqueueAfterWallTime(name, delay);
    }

    private void start() {
        if (started) {
            return;
        }
        ControllerContext context = parent.newComponent(name.name());
        component.accept(context);
        parent.onStop(context::close);
        started = true;
        Waiting.unlessInterrupted(() -> context.start());
    }
}
