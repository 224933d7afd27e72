package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A copy of all objects of one kind that follows the server. The lists that it returns are in no
/// particular order, and belong to the caller.
///
/// An object that can't be decrypted or decoded is never absent. Listeners hear nothing of it, and
/// see its last state if there is one. In a sync, each read whose answer may include it throws
/// StorageReadError, so only the keys that depend on it wait.
///
/// Threads: any may read. Listeners are called one at a time, after the copy was changed.
public final class Informer {
    private static final Logger LOG = LoggerFactory.getLogger(Informer.class);

    private static final ScopedValue<Boolean> FAILS_ON_UNREADABLE = ScopedValue.newInstance();

    /// So much of an owner's name is left at least in the names that are generated from it.
    private static final int KEPT_PREFIX = 40;

    private final ApiKind kind;
    private final Set<NamespacedName> unreadable = ConcurrentHashMap.newKeySet();
    private final ObjectCache cache;
    private final PendingWrites pending = new PendingWrites();

    /// Also the lock that is held while a change is applied and reported.
    private final List<Consumer<InformerEvent>> listeners = new ArrayList<>();

    /// The uid of the object that is being removed, until the listeners have been told.
    private volatile @Nullable String removing;

    Informer(ApiKind kind, LongConsumer memory) {
        this.cache = new ObjectCache(memory);
        this.kind = kind;
    }

    public ApiKind kind() {
        return kind;
    }

    static void failingOnUnreadable(Runnable sync) {
        ScopedValue.where(FAILS_ON_UNREADABLE, true).run(sync);
    }

    /// Reads as a listener does, for a sync that does no harm if it misses an object.
    public static <T> T ignoringUnreadable(Supplier<T> read) {
        return ScopedValue.where(FAILS_ON_UNREADABLE, false).call(read::get);
    }

    public boolean hasUnreadable() {
        return !unreadable.isEmpty();
    }

    public boolean isUnreadable(NamespacedName key) {
        return unreadable.contains(key);
    }

    private void requireReadable(Predicate<NamespacedName> needed) {
        if (!unreadable.isEmpty() && FAILS_ON_UNREADABLE.orElse(false)) {
            for (NamespacedName key : unreadable) {
                if (needed.test(key)) {
                    throw ApiClient.unreadable(kind, key);
                }
            }
        }
    }

    private void requireReadable(NamespacedName key) {
        if (isUnreadable(key) && FAILS_ON_UNREADABLE.orElse(false)) {
            throw ApiClient.unreadable(kind, key);
        }
    }

    /// @param mayBelong whether an object of which only the name is known may be in the answer
    private List<KubeObject> complete(
            Supplier<List<KubeObject>> read, Predicate<NamespacedName> mayBelong) {
        if (unreadable.isEmpty()) {
            return read.get();
        }
        // Before the read, because a repaired object enters the cache before it loses its mark.
        requireReadable(key -> cache.get(key) == null && mayBelong.test(key));
        List<KubeObject> found = read.get();
        found.forEach(object -> requireReadable(object.key()));
        return found;
    }

    public Optional<KubeObject> get(NamespacedName key) {
        requireReadable(key);
        return Optional.ofNullable(cache.get(key));
    }

    /// @param namespace empty for a cluster-scoped kind
    /// @param name may be empty, as in a reference that is not set
    public Optional<KubeObject> get(String namespace, String name) {
        return name.isEmpty() ? Optional.empty() : get(new NamespacedName(namespace, name));
    }

    public List<KubeObject> all() {
        requireReadable(_ -> true);
        return cache.all();
    }

    public List<KubeObject> in(String namespace) {
        requireReadable(key -> key.namespace().equals(namespace));
        return cache.indexed(ObjectIndex.NAMESPACE, namespace);
    }

    public List<KubeObject> indexed(ObjectIndex index, String value) {
        return complete(() -> cache.indexed(index, value), _ -> true);
    }

    /// The objects in the namespace of the owner that it controls. One that was never readable
    /// counts as such if it is named after the owner.
    public List<KubeObject> controlledBy(KubeObject owner) {
        List<KubeObject> found =
                complete(
                        () -> cache.indexed(ObjectIndex.CONTROLLER, owner.uid()),
                        key -> isNamedAfter(owner, key));
        found.removeIf(object ->
                !owner.namespace().isEmpty() && !object.namespace().equals(owner.namespace()));
        return found;
    }

    private static boolean isNamedAfter(KubeObject owner, NamespacedName key) {
        String prefix = owner.name() + "-";
        return (owner.namespace().isEmpty() || owner.namespace().equals(key.namespace()))
                && key.name().regionMatches(0, prefix, 0, Math.min(prefix.length(), KEPT_PREFIX));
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
        return complete(
                () -> matching(namespace, selector), key -> key.namespace().equals(namespace));
    }

    private List<KubeObject> matching(String namespace, LabelSelector selector) {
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
                        .orElseGet(() -> cache.indexed(ObjectIndex.NAMESPACE, namespace));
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
                        Optional.ofNullable(cache.get(key))
                                        .map(KubeObject::uid)
                                        .equals(Optional.of(uid))
                                || uid.equals(removing));
    }

    /// Reports the present objects as added, and from then on all changes.
    void addListener(Consumer<InformerEvent> listener) {
        synchronized (listeners) {
            ScopedValue.where(FAILS_ON_UNREADABLE, false)
                    .run(() ->
                            cache.all()
                                    .forEach(object ->
                                            report(listener, new InformerEvent.Added(object))));
            listeners.add(listener);
        }
    }

    void removeListener(Consumer<InformerEvent> listener) {
        synchronized (listeners) {
            listeners.remove(listener);
        }
    }

    void put(KubeObject received) {
        KubeObject object = received.compact();
        synchronized (listeners) {
            KubeObject known = cache.get(object.key());
            if (known != null
                    && known.resourceVersion() == object.resourceVersion()
                    && known.uid().equals(object.uid())
                    && !isUnreadable(object.key())) {
                return;
            }
            if (known != null && !known.uid().equals(object.uid())) {
                remove(known);
            }
            KubeObject before = cache.put(object);
            unreadable.remove(object.key());
            report(
                    before == null
                            ? new InformerEvent.Added(object)
                            : new InformerEvent.Updated(before, object));
        }
    }

    void markUnreadable(NamespacedName key) {
        unreadable.add(key);
    }

    /// @param reported has nothing but a name if it could not be read
    void remove(KubeObject reported) {
        KubeObject known = cache.get(reported.key());
        KubeObject object = known != null && reported.uid().isEmpty() ? known : reported;
        synchronized (listeners) {
            removing = object.uid();
            boolean wasCached = cache.remove(object.key());
            unreadable.remove(object.key());
            if (wasCached) {
                report(new InformerEvent.Deleted(object));
            }
            removing = null;
        }
        pending.seenDeletion(object.uid());
    }

    /// Replaces the copy by a list, and reports the differences.
    void replace(ApiTransport.Listing listing) {
        Set<NamespacedName> listed = new HashSet<>(listing.unreadable());
        unreadable.addAll(listed);
        listing.items().forEach(object -> listed.add(object.key()));
        cache.all().stream().filter(object -> !listed.contains(object.key())).forEach(this::remove);
        listing.items().forEach(this::put);
        unreadable.retainAll(listed);
    }

    private void report(InformerEvent change) {
        listeners.forEach(listener -> report(listener, change));
    }

    private static void report(Consumer<InformerEvent> listener, InformerEvent change) {
        try {
            listener.accept(change);
        } catch (RuntimeException broken) {
            LOG.warn("A listener failed on {}.", change.object(), broken);
        }
    }
}
