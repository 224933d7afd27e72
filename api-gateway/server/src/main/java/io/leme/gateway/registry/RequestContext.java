package io.leme.gateway.registry;

import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import java.util.Optional;
import java.util.function.Consumer;

/// Properties of a request beside its object and options.
///
/// @param requester the authenticated user
/// @param warnings takes texts for `Warning` headers
/// @param creation runs before an update or a server-side apply creates an object, and throws
///   Forbidden when the requester may not create it
/// @param alias the resource of the URL, if that stands for the action of a subresource, as
///   `bindings` does; admission sees it in place of the subresource
public record RequestContext(
        User requester,
        Consumer<String> warnings,
        Runnable creation,
        Optional<GroupVersionResource> alias) {
    /// For writes of the gateway itself; their warnings are dropped.
    public static final RequestContext GATEWAY = new RequestContext(User.GATEWAY, warning -> {});

    /// For writes of a controller, which webhooks and policies see as those of its service account.
    ///
    /// @param name of the account in `kube-system`, such as `generic-garbage-collector`
    public static RequestContext ofController(String name) {
        return new RequestContext(User.serviceAccount("kube-system", name), warning -> {});
    }

    /// A request whose requester may create every object that it may update.
    public RequestContext(User requester, Consumer<String> warnings) {
        this(requester, warnings, () -> {});
    }

    /// A request for the resource that handles it.
    public RequestContext(User requester, Consumer<String> warnings, Runnable creation) {
        this(requester, warnings, creation, Optional.empty());
    }

    /// The same request, which has named an action by a resource of its own.
    public RequestContext through(GroupVersionResource resource) {
        return new RequestContext(requester, warnings, creation, Optional.of(resource));
    }
}
