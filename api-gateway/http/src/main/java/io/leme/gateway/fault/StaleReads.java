package io.leme.gateway.fault;

import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersion;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.WorkGate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// Answers a read as a cache would that lacks the last change of what the read selects. That state
/// depends neither on the time nor on writes to other objects.
///
/// It is found by lists at earlier revisions. Each method returns empty if the read is not stale,
/// because there is no such state, or because the fault must not happen.
record StaleReads(Resource resource, InjectedFault fault) {
    /// The search for a deletion reads every revision until it has listed this many objects. Then
    /// it doubles its steps, and so can miss a short-lived object.
    private static final int FULL_SEARCH_OBJECTS = 2048;

    /// The fixed cost of one list, counted as this many objects.
    private static final int LIST_OBJECTS = 32;

    /// Each list stays charged to the request until its end. After so many bytes the search for a
    /// deletion is given up, and the answer may lack more than the last change.
    private static final long SEARCH_BYTES = 8 << 20;

    /// The lists of one search.
    private static final class Lists {
        private final LongFunction<ResourceList> read;
        private long bytes;

        Lists(LongFunction<ResourceList> read) {
            this.read = read;
        }

        /// @param revision 0 for the present one
        ResourceList at(long revision) {
            ResourceList list = read.apply(revision);
            bytes += list.items().stream().mapToLong(ApiObject::jsonLength).sum();
            return list;
        }

        boolean mayGoOn() {
            return bytes < SEARCH_BYTES;
        }
    }

    /// @throws ApiException NotFound, if the object was created by its last change
    Optional<ApiObject> get(NamespacedName name, String subresource, String resourceVersion) {
        if (!subresource.isEmpty() && !subresource.equals("status")) {
            return Optional.empty();
        }
        Optional<ResourceList> stale =
                read(name.namespace(), ListOptions.ALL.named(name.name()), resourceVersion);
        if (stale.isPresent() && stale.get().items().isEmpty()) {
            throw new ApiException(
                    fault.signed(ApiErrors.notFound(fault.target().resource(), name.name())));
        }
        return stale.map(list -> list.items().getFirst());
    }

    /// Like the cache, it ignores the limit of a page.
    Optional<ResourceList> list(String namespace, ListOptions options) {
        String version = options.resourceVersion();
        boolean exact =
                switch (options.match()) {
                    case EXACT -> true;
                    case NOT_OLDER_THAN -> false;
                    case UNSET -> options.limit() > 0 && !List.of("", "0").contains(version);
                };
        return exact || !options.continueToken().isEmpty()
                ? Optional.empty()
                : read(namespace, options, version);
    }

    /// @param notOlderThan empty for a consistent read, which Kubernetes never answers from the
    ///   past
    private Optional<ResourceList> read(
            String namespace, ListOptions selection, String notOlderThan) {
        boolean consistent = notOlderThan.isEmpty();
        if (consistent
                ? fault.rule().isChaos()
                : ResourceVersion.problem(notOlderThan).isPresent()) {
            return Optional.empty();
        }
        // What was there before a reset belongs to another test.
        long reset = WorkGate.currentEpoch().map(WorkGate.Epoch::firstRevision).orElse(0L);
        long oldest =
                Math.max(reset, consistent ? 1 : Math.max(1, ResourceVersion.parse(notOlderThan)));
        try {
            return beforeLastChange(
                            new Lists(version -> listAt(namespace, selection, version)), oldest)
                    .filter(_ -> fault.inject("answered with the state before the last change"));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.EXPIRED);
            return Optional.empty();
        }
    }

    private static Optional<ResourceList> beforeLastChange(Lists lists, long oldest) {
        ResourceList now = lists.at(0);
        long newest = now.items().stream().mapToLong(ApiObject::resourceVersion).max().orElse(0);
        int size = now.items().size();
        long bottom = Math.max(newest, oldest);
        long same = now.resourceVersion();
        long step = 1;
        // Looks for a deletion after the newest write, because that would be the last change.
        while (same > bottom && lists.mayGoOn()) {
            long revision = Math.max(bottom, same - step);
            ResourceList earlier = lists.at(revision);
            if (earlier.items().size() != size) {
                return Optional.of(lastLarger(lists, earlier, same, size));
            }
            same = revision;
            if (now.resourceVersion() - same >= FULL_SEARCH_OBJECTS / (size + LIST_OBJECTS)) {
                step *= 2;
            }
        }
        return newest > oldest ? Optional.of(lists.at(newest - 1)) : Optional.empty();
    }

    /// Bisects between a list with more objects than now and a revision with as many.
    private static ResourceList lastLarger(Lists lists, ResourceList larger, long same, int size) {
        ResourceList low = larger;
        long high = same;
        while (high - low.resourceVersion() > 1 && lists.mayGoOn()) {
            long middle = (low.resourceVersion() + high) / 2;
            ResourceList list = lists.at(middle);
            if (list.items().size() == size) {
                high = middle;
            } else {
                low = list;
            }
        }
        return low;
    }

    private ResourceList listAt(String namespace, ListOptions selection, long revision) {
        return resource.list(
                namespace,
                new ListOptions(
                        selection.labelSelector(),
                        selection.fieldSelector(),
                        revision == 0 ? "" : Long.toString(revision),
                        revision == 0 ? ResourceVersionMatch.UNSET : ResourceVersionMatch.EXACT,
                        0,
                        "",
                        Optional.empty(),
                        false,
                        Optional.empty()));
    }
}
