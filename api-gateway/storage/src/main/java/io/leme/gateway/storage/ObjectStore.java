package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;

/// Reads, writes and watches the objects of one resource type.
///
/// All methods block and may be called by any thread. Failures are
/// [io.leme.machinery.meta.status.ApiException]s with the Status for the client: Conflict,
/// AlreadyExists, NotFound, Expired, Timeout (the outcome of a write is unknown), ServerTimeout
/// (nothing was changed).
public interface ObjectStore {
    /// @return empty when there is no such object
    Optional<ApiObject> get(NamespacedName name, ReadVersion version);

    /// A get that returns a cached state of the object if the store has that very version, and so
    /// saves decrypting and decoding it.
    default Optional<ApiObject> get(NamespacedName name, ReadVersion version, ApiObject cached) {
        return get(name, version);
    }

    /// Reads a page of objects in key order, all at one revision.
    ObjectPage list(ListQuery query);

    /// Stores a new object.
    ///
    /// @param object must not be changed by the caller any more; its resourceVersion is ignored
    /// @throws io.leme.machinery.meta.status.ApiException AlreadyExists
    default ApiObject create(NamespacedName name, ObjectNode object) {
        return create(name, object, List.of());
    }

    /// Stores a new object if all guards hold.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException AlreadyExists, or Conflict if a guard
    ///   fails
    ApiObject create(NamespacedName name, ObjectNode object, List<WriteGuard> guards);

    /// What a read would return if an object were stored, for dry runs.
    ///
    /// @param object must not be changed by the caller any more
    default ApiObject asIfStored(ObjectNode object, long revision) {
        return ApiObject.own(object, revision);
    }

    /// The key of an object, for a guard of another write.
    String key(NamespacedName name);

    /// Reads the object, lets `update` decide on the change, and writes it if the object has not
    /// changed in between. After a write conflict it starts again, a limited number of times.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException the exception of `update`, or Conflict
    ///   after too many write conflicts
    UpdateOutcome guaranteedUpdate(NamespacedName name, ObjectUpdate update);

    /// A guaranteed update that begins with a cached state of the object instead of reading it. The
    /// outcome is the same if that state is stale.
    default UpdateOutcome guaranteedUpdate(
            NamespacedName name, ApiObject cached, ObjectUpdate update) {
        return guaranteedUpdate(name, update);
    }

    /// Deletes a value that can't be read.
    ///
    /// @param dryRun whether to check only
    /// @throws io.leme.machinery.meta.status.ApiException NotFound, or Conflict if it is readable
    void deleteUnreadable(NamespacedName name, boolean dryRun);

    /// The same objects, which are only written under a precondition.
    ObjectStore withPrecondition(WritePrecondition precondition);

    /// Checks that precondition without a write: see [WritePrecondition#confirm].
    void confirmDefinition();

    /// The objects as they were at a revision, for gets and lists. It reaches all of the history
    /// that the store has, also what has expired for the other methods.
    ///
    /// @param onUnreadable runs for each value that can't be read
    default ObjectStore at(long revision, Runnable onUnreadable) {
        throw ApiErrors.expired("no state is kept of revision " + revision);
    }

    /// Opens a watch; later errors are delivered as signals.
    ObjectWatch watch(WatchQuery query);

    /// Opens the watch of a cache, [WatchQuery#everythingAfter]. A cache has the previous states,
    /// so they need not be read: any write may be reported as ADDED, and a deletion with the name
    /// alone. An object that was written through this store comes as the instance that its writer
    /// got.
    default ObjectWatch follow(long revision) {
        return watch(WatchQuery.everythingAfter(revision));
    }

    /// Opens a feed of the changes after a revision, for watches that have fallen behind a cache.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Expired if this store has no history
    default ChangeFeed changesAfter(long revision) {
        throw ApiErrors.expired("no changes are kept after revision " + revision);
    }

    /// Reads the first page of a list, and the others when they are needed.
    default PagedList listInPages(SelectionPredicate selection, ReadVersion version) {
        var query = new ListQuery(selection, version, ListQuery.ANY_PAGE_SIZE, "");
        return new PagedList(list(query), token -> list(query.from(token)));
    }

    /// The length of the JSON of all objects of a namespace.
    default long bytesIn(String namespace, ReadVersion version) {
        return listInPages(
                        SelectionPredicate.namespace(namespace).with(OnUnreadable.REPORT), version)
                .stream()
                .mapToLong(ApiObject::jsonLength)
                .sum();
    }

    /// False only if a cache knows, without asking the store, that no object has a reference.
    default boolean mayHave(ObjectReference reference) {
        return true;
    }

    /// The same objects in the version in which they are stored.
    default ObjectStore unconverted() {
        return this;
    }

    /// Only a store without a cache has one.
    default IndexSource indexSource() {
        throw new UnsupportedOperationException("this store can't be indexed");
    }

    /// Whether requested bookmarks are reliable: see [ObjectWatch#requestProgress()].
    default boolean supportsProgress() {
        return true;
    }

    /// The most recent revision of the whole store, read through a quorum.
    long currentRevision();
}
