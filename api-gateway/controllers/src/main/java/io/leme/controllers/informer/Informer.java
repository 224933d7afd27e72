package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A copy of all objects of one kind that follows the server. The lists that it returns are in no
/// particular order, and belong to the caller.
///
/// Threads: any may read. Listeners are called one at a time, after the copy was changed.
public final class Informer {
    private static final Logger LOG = LoggerFactory.getLogger(Informer.class);

    private final ApiKind kind;
    private final ObjectCache cache;
    private final PendingWrites pending = new PendingWrites();

    /// Also the lock that is held while a change is applied and reported.
    private final List<Consumer<Change>> listeners = new ArrayList<>();

    /// The uid of the object that is being removed, until the listeners have been told.
    private volatile @Nullable String removing;

    Informer(ApiKind kind, LongConsumer memory) {
        this.cache = new ObjectCache(memory);
        this.kind = kind;
    }

    public ApiKind kind() {
        return kind;
    }

    public Optional<KubeObject> get(NamespacedName key) {
        return Optional.ofNullable(cache.get(key));
    }

    /// @param namespace empty for a cluster-scoped kind
    /// @param name may be empty, as in a reference that is not set
    public Optional<KubeObject> get(String namespace, String name) {
        return name.isEmpty() ? Optional.empty() : get(new NamespacedName(namespace, name));
    }

    public List<KubeObject> all() {
        return cache.all();
    }

    public List<KubeObject> in(String namespace) {
        return cache.indexed(ObjectIndex.NAMESPACE, namespace);
    }

    public List<KubeObject> indexed(ObjectIndex index, String value) {
        return cache.indexed(index, value);
    }

    /// The objects in the namespace of the owner that it controls.
    public List<KubeObject> controlledBy(KubeObject owner) {
        List<KubeObject> found = cache.indexed(ObjectIndex.CONTROLLER, owner.uid());
        found.removeIf(object ->
                !owner.namespace().isEmpty() && !object.namespace().equals(owner.namespace()));
        return found;
    }

    /// The object of this kind that the controller reference of a dependent names. Its uid is not
    /// compared.
    public Optional<KubeObject> ownerOf(KubeObject dependent) {
        return dependent
                .controller()
                .filter(owner -> owner.is(kind))
                .flatMap(owner -> get(dependent.namespace(), owner.name()));
    }

    /// Like [#ownerOf], for several kinds.
    public static Optional<KubeObject> ownerAmong(List<Informer> owners, KubeObject dependent) {
        return owners.stream().flatMap(each -> each.ownerOf(dependent).stream()).findFirst();
    }

    /// The objects of a namespace that have no controller.
    public List<KubeObject> orphans(String namespace) {
        return cache.indexed(ObjectIndex.CONTROLLER, ObjectIndex.orphansOf(namespace));
    }

    /// The objects of a namespace that match. It reads only those with the rarest of the labels
    /// that the selector requires.
    public List<KubeObject> select(String namespace, LabelSelector selector) {
        List<String> required = new ArrayList<>();
        for (LabelRequirement each : selector.requirements()) {
            if (each instanceof LabelRequirement.In(String key, var values) && values.size() == 1) {
                required.add(ObjectIndex.label(namespace, key, values.iterator().next()));
            }
        }
        List<KubeObject> found =
                required.stream()
                        .min(
                                Comparator.comparingInt(
                                        label -> cache.count(ObjectIndex.LABEL, label)))
                        .map(label -> cache.indexed(ObjectIndex.LABEL, label))
                        .orElseGet(() -> in(namespace));
        found.removeIf(object -> !object.matches(selector));
        return found;
    }

    /// The services of this informer that have a selector, and select the pod.
    public List<KubeObject> selecting(KubeObject pod) {
        return ObjectIndex.LABEL.valuesOf(pod).stream()
                .flatMap(label -> cache.indexed(ObjectIndex.SELECTED_LABEL, label).stream())
                .filter(service -> pod.matches(service.podSelector()))
                .toList();
    }

    /// Waits until all listeners have been told of the states that [#get] has returned so far.
    public void awaitListeners() {
        synchronized (listeners) {
            // The lock is held while a change is reported.
        }
    }

    PendingWrites pending() {
        return pending;
    }

    /// Notes a deletion as pending, unless the listeners have been told of it already.
    void expectDeletion(NamespacedName key, String uid) {
        // The cache is read first, because `removing` is set before the object leaves it.
        pending.deleted(
                uid,
                () ->
                        get(key).map(KubeObject::uid).equals(Optional.of(uid))
                                || uid.equals(removing));
    }

    /// Reports the present objects as added, and from then on all changes.
    void addListener(Consumer<Change> listener) {
        synchronized (listeners) {
            cache.all().forEach(object -> report(listener, new Change.Added(object)));
            listeners.add(listener);
        }
    }

    void removeListener(Consumer<Change> listener) {
        synchronized (listeners) {
            listeners.remove(listener);
        }
    }

    void put(KubeObject received) {
        KubeObject object = received.compact();
        synchronized (listeners) {
            KubeObject known = cache.get(object.key());
            if (known != null && known.resourceVersion() == object.resourceVersion()) {
                return;
            }
            if (known != null && !known.uid().equals(object.uid())) {
                remove(known);
            }
            KubeObject before = cache.put(object);
            report(before == null ? new Change.Added(object) : new Change.Updated(before, object));
        }
    }

    void remove(KubeObject object) {
        synchronized (listeners) {
            removing = object.uid();
            if (cache.remove(object.key())) {
                report(new Change.Deleted(object));
            }
            removing = null;
        }
        pending.seenDeletion(object.uid());
    }

    /// Replaces the copy by a list, and reports the differences.
    void replace(List<KubeObject> objects) {
        Set<NamespacedName> listed =
                objects.stream().map(KubeObject::key).collect(Collectors.toSet());
        cache.all().stream().filter(object -> !listed.contains(object.key())).forEach(this::remove);
        objects.forEach(this::put);
    }

    private void report(Change change) {
        listeners.forEach(listener -> report(listener, change));
    }

    private static void report(Consumer<Change> listener, Change change) {
        try {
            listener.accept(change);
        } catch (RuntimeException broken) {
            LOG.warn("A listener failed on {}.", change.object(), broken);
        }
    }
}
