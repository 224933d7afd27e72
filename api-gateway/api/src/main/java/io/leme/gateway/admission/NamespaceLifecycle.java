package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusCause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Rejects new objects in a namespace that does not exist or is terminating, and the deletion of
/// the system namespaces.
///
/// kube-apiserver trusts its cache, so a delayed create can outlive its namespace there. Here the
/// write compares the version of the namespace.
public final class NamespaceLifecycle implements AdmissionPlugin {
    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");
    private static final GroupResource EVENTS = new GroupResource("", "events");
    private static final Set<String> SYSTEM_NAMESPACES =
            Set.of("default", "kube-system", "kube-public");

    /// How long the cache may take to show a deletion.
    private static final Duration CACHE_DELAY = Duration.ofSeconds(30);

    private static final int MAX_DELETIONS = 100;

    private final Function<String, Optional<ObjectNode>> cached;
    private final Function<String, Optional<ObjectNode>> stored;
    private final UnaryOperator<String> keys;
    private final InstantSource clock;

    /// The namespaces whose deletion was requested last, each with the time until which it is read
    /// from the store.
    private final Map<String, Instant> deletions = new ConcurrentHashMap<>();

    /// @param cached finds a namespace by its name, in a state that may be outdated
    /// @param stored finds its newest state
    /// @param keys gives its key in the store
    public NamespaceLifecycle(
            Function<String, Optional<ObjectNode>> cached,
            Function<String, Optional<ObjectNode>> stored,
            UnaryOperator<String> keys,
            InstantSource clock) {
        this.keys = keys;
        this.cached = cached;
        this.stored = stored;
        this.clock = clock;
    }

    @Override
    public void validate(AdmissionRequest request) {
        switch (request.operation()) {
            case CREATE -> requireActive(request, this::find);
            case DELETE -> {
                if (request.isOfNamespace()) {
                    admitDeletion(request);
                }
            }
            case UPDATE, CONNECT -> {
                // Objects in a terminating namespace may still be updated: their finalizers have to
                // be removed.
            }
        }
    }

    /// Events get no guard: they expire, and often have a store of their own.
    @Override
    public List<WriteGuard> reserve(AdmissionRequest request) {
        if (request.operation() != AdmissionRequest.Operation.CREATE
                || request.namespace().isEmpty()
                || request.resource().groupResource().equals(EVENTS)) {
            return List.of();
        }
        ObjectMeta admitted = active(request, this::find);
        return List.of(
                WriteGuard.unchanged(
                                keys.apply(request.namespace()),
                                Long.parseLong(admitted.resourceVersion()))
                        .renewedBy(() -> confirm(request, admitted.uid())));
    }

    /// The rights and policies of a namespace say nothing about its successor.
    private long confirm(AdmissionRequest request, String uid) {
        ObjectMeta newest = active(request, stored);
        if (!newest.uid().equals(uid)) {
            throw ApiErrors.retryLater(
                    "namespace " + request.namespace() + " has been recreated; please try again");
        }
        return Long.parseLong(newest.resourceVersion());
    }

    /// @param namespaces finds a namespace by its name
    public static void requireActive(
            AdmissionRequest request, Function<String, Optional<ObjectNode>> namespaces) {
        if (!request.namespace().isEmpty()) {
            var _ = active(request, namespaces);
        }
    }

    private static ObjectMeta active(
            AdmissionRequest request, Function<String, Optional<ObjectNode>> namespaces) {
        String name = request.namespace();

        ObjectNode namespace =
                namespaces.apply(name).orElseThrow(() -> ApiErrors.notFound(NAMESPACES, name));
        if (ObjectMeta.of(namespace).isTerminating()) {
            StatusCause cause =
                    new StatusCause(
                            "NamespaceTerminating",
                            "namespace " + name + " is being terminated",
                            "metadata.namespace");
            throw ApiErrors.forbidden(
                    request.resource().groupResource(),
                    request.name(),
                    "unable to create new content in namespace %s because it is being terminated"
                            .formatted(name),
                    List.of(cause));
        }
        return ObjectMeta.of(namespace);
    }

    /// Only the store is a reason to refuse: the cache lacks a namespace that was created a moment
    /// ago, or has its terminating predecessor. It also shows one as active that was just deleted.
    private Optional<ObjectNode> find(String name) {
        Instant until = deletions.get(name);
        boolean deleted = until != null && clock.instant().isBefore(until);
        return cached.apply(name)
                .filter(found -> !deleted && !ObjectMeta.of(found).isTerminating())
                .or(() -> stored.apply(name));
    }

    private void admitDeletion(AdmissionRequest request) {
        if (SYSTEM_NAMESPACES.contains(request.name())) {
            throw request.forbidden("this namespace may not be deleted");
        }
        if (!request.dryRun()) {
            remember(request.name());
        }
    }

    private synchronized void remember(String deleted) {
        if (deletions.size() >= MAX_DELETIONS) {
            deletions.remove(
                    Collections.min(deletions.entrySet(), Map.Entry.comparingByValue()).getKey());
        }
        deletions.put(deleted, clock.instant().plus(CACHE_DELAY));
    }
}
