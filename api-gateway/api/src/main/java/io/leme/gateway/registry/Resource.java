package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;

/// A served resource: its definition and its verbs. A verb that a resource does not override fails
/// with MethodNotAllowed.
///
/// Verbs block, and any thread may call them. Failures are
/// [io.leme.machinery.meta.status.ApiException]s. In all verbs an empty namespace means a
/// cluster-scoped type, or (list, watch) all namespaces. `subresource` is empty for the main
/// resource.
public interface Resource {
    ResourceDefinition definition();

    /// The form of the objects; empty if they are not stored.
    default Optional<ObjectForm> form() {
        return Optional.empty();
    }

    /// Checks by a consistent read that a custom resource still follows its definition.
    ///
    /// @throws ApiException ServiceUnavailable if a newer catalog will replace or drop it
    default void confirmDefinition() {}

    /// The same resource as it was at a revision of its store, for gets and lists.
    ///
    /// @param onUnreadable runs for each value that can't be read
    default Resource at(long revision, Runnable onUnreadable) {
        throw unsupported("history");
    }

    /// @param resourceVersion text of the query parameter: empty, `0`, or a number
    default ApiObject get(NamespacedName name, String resourceVersion) {
        throw unsupported("get");
    }

    /// As [#get], but empty for NotFound.
    default Optional<ApiObject> find(NamespacedName name, String resourceVersion) {
        try {
            return Optional.of(get(name, resourceVersion));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return Optional.empty();
        }
    }

    /// Returns a subresource that is an object of another kind, or the object itself if it has no
    /// such subresource.
    default ApiObject get(NamespacedName name, String subresource, String resourceVersion) {
        return get(name, resourceVersion);
    }

    default ResourceList list(String namespace, ListOptions options) {
        throw unsupported("list");
    }

    /// With `REPORT`, a placeholder that has a [ApiObject#readError] stands for each value that
    /// can't be read.
    default ResourceList list(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        return list(namespace, options);
    }

    /// The objects in the version in which they are stored, for the gateway's own controllers.
    default ObjectStore stored() {
        throw unsupported("list");
    }

    /// Like [#list], but a list without a limit has only its first objects in memory, and reads the
    /// others when they are needed: see [ResourceList#all].
    default ResourceList listLazily(String namespace, ListOptions options) {
        return listLazily(namespace, options, OnUnreadable.FAIL);
    }

    default ResourceList listLazily(
            String namespace, ListOptions options, OnUnreadable onUnreadable) {
        return list(namespace, options, onUnreadable);
    }

    /// Lists without the objects whose values can't be read. It is for the work of the gateway that
    /// has to go on, and that does no harm if it takes such an object for absent.
    default ResourceList listReadable(String namespace, ListOptions options) {
        return list(namespace, options, OnUnreadable.SKIP);
    }

    /// The watch that continues a list with placeholders.
    default ObjectWatch watchWithPlaceholders(String namespace, ListOptions options) {
        return watch(namespace, options);
    }

    /// Opens a watch. Invalid options throw; later failures arrive as a signal.
    default ObjectWatch watch(String namespace, ListOptions options) {
        throw unsupported("watch");
    }

    /// Opens a watch of objects in the version in which they are stored. It is for controllers that
    /// use only the metadata, which is the same in all versions, and that need the events even when
    /// the conversion webhook does not respond. An object whose value can't be read counts as
    /// absent.
    default ObjectWatch watchStored(String namespace, ListOptions options) {
        return watch(namespace, options);
    }

    /// Stores a new object; its name may be left to `metadata.generateName`.
    ///
    /// @param object decoded body, owned by the callee from now on; the decoder has checked its
    ///   kind
    default ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        throw unsupported("create");
    }

    /// Replaces an object, or creates it where the kind allows that.
    ///
    /// @param object decoded body, owned by the callee from now on
    default Written update(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode object,
            WriteOptions options) {
        throw unsupported("update");
    }

    /// Applies a patch to the current object and stores the result.
    default Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        throw unsupported("patch");
    }

    /// Stores an object again as it is, without admission, as a migration of the storage does. It
    /// gets a new version, and watches get an event.
    default void rewrite(NamespacedName name) {
        throw unsupported("update");
    }

    /// Performs the action of a POST to a subresource.
    ///
    /// @param body decoded, of the subresource's kind
    /// @return the response: an object of that kind, or a Status
    default ObjectNode act(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode body,
            WriteOptions options) {
        throw unsupported("create");
    }

    /// Server-side apply: merges a configuration into the object by its field managers, or creates
    /// the object from it.
    ///
    /// @param configuration decoded body
    /// @throws io.leme.machinery.meta.status.ApiException Conflict when it would change fields of
    ///   other managers
    default Written apply(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode configuration,
            WriteOptions options) {
        throw unsupported("patch");
    }

    default DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        throw unsupported("delete");
    }

    /// Deletes a value that can't be read, without admission, finalizers or a grace period. The
    /// caller has authorized the verb `unsafe-delete-ignore-read-errors`.
    default DeleteOutcome deleteUnreadable(NamespacedName name, boolean dryRun) {
        throw unsupported("delete");
    }

    /// Deletes the selected objects one by one.
    ///
    /// @return the objects as they were listed, in a lazy list
    default ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        throw unsupported("deletecollection");
    }

    private ApiException unsupported(String verb) {
        return ApiErrors.methodNotSupported(definition().resource().groupResource(), verb);
    }

    /// The result of an update or patch.
    ///
    /// @param object state after the write
    /// @param created whether the object is new; the response is 201 then
    record Written(ApiObject object, boolean created) {}
}
