package io.leme.gateway.registry;

import io.leme.gateway.storage.WriteAuthor;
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
/// @param origin decides where the request is audited
/// @param client names a part of the gateway that calls a resource directly, for the history
public record RequestContext(
        User requester,
        Consumer<String> warnings,
        Runnable creation,
        Optional<GroupVersionResource> alias,
        Origin origin,
        String client) {
    /// Who has begun a request, which decides where it is audited.
    public enum Origin {
        /// A caller whose transport audits it.
        TRANSPORT,
        /// The gateway itself, which calls the resource directly. The resource audits it.
        DIRECT
    }

    /// For writes of the gateway itself; their warnings are dropped.
    public static final RequestContext GATEWAY = new RequestContext(User.GATEWAY, warning -> {});

    /// For writes of a controller, which webhooks and policies see as those of its service account.
    ///
    /// @param name of the account in `kube-system`, such as `generic-garbage-collector`
    public static RequestContext ofController(String name) {
        return new RequestContext(User.serviceAccount("kube-system", name), warning -> {}).by(name);
    }

    /// The same requester, whose writes the history shows as those of a part of the gateway.
    public RequestContext by(String part) {
        return new RequestContext(requester, warnings, creation, alias, origin, part);
    }

    /// A write of the gateway itself, whose requester may create every object that it may update.
    public RequestContext(User requester, Consumer<String> warnings) {
        this(
                requester,
                warnings,
                () -> {},
                Optional.empty(),
                Origin.DIRECT,
                WriteAuthor.GATEWAY_CLIENT);
    }

    /// A request that has arrived by a transport, for the resource that handles it.
    public RequestContext(User requester, Consumer<String> warnings, Runnable creation) {
        this(
                requester,
                warnings,
                creation,
                Optional.empty(),
                Origin.TRANSPORT,
                WriteAuthor.GATEWAY_CLIENT);
    }

    /// The same request, which has named an action by a resource of its own.
    public RequestContext through(GroupVersionResource resource) {
        return new RequestContext(
                requester, warnings, creation, Optional.of(resource), origin, client);
    }

    /// The same request, whose audit has begun.
    public RequestContext audited() {
        return new RequestContext(requester, warnings, creation, alias, Origin.TRANSPORT, client);
    }

    public boolean isDirect() {
        return origin == Origin.DIRECT;
    }
}
