package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;

/// The base of a controller that syncs the objects of one kind, as a service account of
/// `kube-system`. The subclass says which changes cause a sync.
///
/// Threads: see [Controller].
@SuppressWarnings("checkstyle:VisibilityModifier") // The fields are final.
public abstract class ObjectController {
    protected final ControllerContext context;
    protected final ApiClient client;
    protected final EventRecorder events;
    protected final Informer objects;
    protected final Controller controller;

    /// With the account as the source of events.
    protected ObjectController(
            ControllerContext context, ApiKind kind, int workers, String account) {
        this(context, kind, workers, account, account);
    }

    protected ObjectController(
            ControllerContext context, ApiKind kind, int workers, String account, String source) {
        this.context = context;
        this.client = context.clientOf(account);
        this.events = context.events(client, source);
        this.objects = context.informer(kind);
        this.controller =
                context.controller(source + "/" + kind.resource(), workers, this::syncKey);
    }

    private void syncKey(NamespacedName key) {
        objects.get(key).ifPresentOrElse(this::sync, () -> forget(key));
    }

    protected abstract void sync(KubeObject object);

    /// Called instead of [#sync] if the object does not exist.
    protected void forget(NamespacedName key) {}
}
