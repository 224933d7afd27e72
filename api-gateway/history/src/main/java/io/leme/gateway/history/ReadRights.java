package io.leme.gateway.history;

import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.HashMap;
import java.util.Map;

/// Decides how far back the caller of one request may read objects.
///
/// The right to read them now gives all of their history, with one exception. A namespace of the
/// same name may have belonged to another tenant, so a right within a namespace reaches back only
/// to its creation.
///
/// Threads: that of the request.
final class ReadRights {
    /// In the place of a revision, for objects that the caller may not read at all.
    static final long NEVER = Long.MAX_VALUE;

    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");

    private final HistoryCaller caller;
    private final HistorySources sources;
    private final Map<String, Long> creations = new HashMap<>();

    ReadRights(HistoryCaller caller, HistorySources sources) {
        this.caller = caller;
        this.sources = sources;
    }

    HistoryCaller caller() {
        return caller;
    }

    static Action.OnResource list(GroupResource resource, String namespace) {
        return new Action.OnResource(
                "list", resource.group(), resource.resource(), "", namespace, "");
    }

    /// As in the path of a request, a namespace is in itself.
    static Action.OnResource get(GroupResource resource, NamespacedName name) {
        String namespace = resource.equals(NAMESPACES) ? name.name() : name.namespace();
        return new Action.OnResource(
                "get", resource.group(), resource.resource(), "", namespace, name.name());
    }

    /// The first revision at which the caller may see all objects of a resource in a namespace.
    ///
    /// @param namespace empty for all
    long ofCollection(GroupResource resource, String namespace) {
        return caller.mayList(resource, "") ? 0 : of(list(resource, namespace));
    }

    /// The first revision at which the caller may see one object, by a get or by a list.
    long ofObject(GroupResource resource, NamespacedName name) {
        long byGet = of(get(resource, name));
        return byGet == 0 ? 0 : Math.min(byGet, ofCollection(resource, name.namespace()));
    }

    /// The first revision at which the caller may do a read.
    long of(Action.OnResource read) {
        if (!caller.may(read)) {
            return NEVER;
        }
        return read.namespace().isEmpty() || caller.may(inAllNamespaces(read))
                ? 0
                : creations.computeIfAbsent(read.namespace(), this::creation);
    }

    static Action.OnResource inAllNamespaces(Action.OnResource read) {
        return new Action.OnResource(
                read.verb(),
                read.group(),
                read.resource(),
                read.subresource(),
                "",
                read.name(),
                read.version(),
                read.selectors());
    }

    /// The revisions of another store can't be compared with those of the history.
    private long creation(String namespace) {
        return sources.inMainStore().test(NAMESPACES)
                ? new StoreHistory(sources)
                        .creationOf(sources.root() + "/namespaces/" + namespace)
                        .orElse(NEVER)
                : NEVER;
    }
}
