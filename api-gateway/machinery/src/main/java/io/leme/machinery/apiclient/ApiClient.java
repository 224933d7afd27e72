package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The verbs of the API, for one user. Any thread may call them.
public final class ApiClient {
    private final ApiTransport transport;

    public ApiClient(ApiTransport transport) {
        this.transport = transport;
    }

    /// Sends a request for which there is no method here.
    ///
    /// @return the body of the response, not to be changed
    public ObjectNode send(ApiRequest request) {
        return transport.send(request);
    }

    /// Reads the most recent state of an object from the server.
    public Optional<KubeObject> find(ApiKind kind, NamespacedName name) {
        return unless(StatusReason.NOT_FOUND, () -> object(new ApiRequest.Get(kind, name, "")));
    }

    /// Like [#find]; also empty if another object has the name now.
    public Optional<KubeObject> reread(KubeObject object) {
        return find(object.kind(), object.key()).filter(found -> found.uid().equals(object.uid()));
    }

    /// Lists the most recent state from the server.
    ///
    /// @param namespace empty for all namespaces, and for a cluster-scoped kind
    /// @throws ApiException StorageReadError if an object that may belong to the list can't be read
    public List<KubeObject> list(ApiKind kind, String namespace, LabelSelector selector) {
        ApiTransport.Listing listing = transport.list(kind, namespace, selector);
        if (!listing.unreadable().isEmpty()) {
            throw unreadable(kind, listing.unreadable().getFirst());
        }
        return listing.items();
    }

    /// The failure of work that needs an object which can't be decrypted or decoded.
    public static ApiException unreadable(ApiKind kind, NamespacedName name) {
        return ApiErrors.of(
                StatusReason.STORAGE_READ_ERROR, kind.kind() + " " + name + " can't be read");
    }

    /// Like [#list], for a caller that does no harm if it misses an object.
    public List<KubeObject> listReadable(ApiKind kind, String namespace, LabelSelector selector) {
        return transport.list(kind, namespace, selector).items();
    }

    /// Finds a built-in or custom kind by discovery.
    public Optional<ApiKind> discover(String apiVersion, String kind) {
        return transport.discover(apiVersion, kind);
    }

    /// Empty if the server does not serve the kind.
    public Optional<ApiKind> discover(ApiKind kind) {
        return discover(kind.apiVersion(), kind.kind());
    }

    public KubeObject create(ApiKind kind, ObjectNode object) {
        return object(new ApiRequest.Create(kind, object));
    }

    /// Creates an object unless one of its name exists.
    ///
    /// @return whether it was created
    public boolean createIfAbsent(ApiKind kind, ObjectNode object) {
        return unless(StatusReason.ALREADY_EXISTS, () -> create(kind, object)).isPresent();
    }

    /// Writes a changed copy of an object, unless the copy is equal to it.
    ///
    /// @throws ApiException Conflict if the object has changed since it was read
    public KubeObject update(KubeObject object, Consumer<ObjectNode> change) {
        ObjectNode changed = object.copy();
        change.accept(changed);
        return JsonEquality.same(changed, object.tree())
                ? object
                : object(new ApiRequest.Update(object.kind(), object.key(), "", changed));
    }

    /// Replaces the status of an object, unless it is equal. The server leaves out most zeros and
    /// empty lists, so a status that has them is never equal, and is sent each time.
    ///
    /// @throws ApiException Conflict if the object has changed since it was read
    public KubeObject updateStatus(KubeObject object, ObjectNode status) {
        if (JsonEquality.same(status, object.status())) {
            return object;
        }
        ObjectNode changed = status.objectNode().setAll(object.tree());
        changed.set("status", status);
        return object(new ApiRequest.Update(object.kind(), object.key(), "status", changed));
    }

    /// Applies a strategic merge patch to the current state of an object. It fails if the name now
    /// belongs to an object with another uid.
    ///
    /// @param subresource empty for the main resource
    public KubeObject patch(KubeObject object, String subresource, ObjectNode patch) {
        ObjectNode guarded = patch.deepCopy();
        ObjectMeta.of(guarded).set("uid", object.uid());
        return object(
                new ApiRequest.Patch(
                        object.kind(),
                        object.key(),
                        subresource,
                        PatchType.STRATEGIC_MERGE_PATCH,
                        guarded));
    }

    /// Like [#patch]; empty if the object is gone.
    public Optional<KubeObject> patchIfPresent(
            KubeObject object, String subresource, ObjectNode patch) {
        return unless(StatusReason.NOT_FOUND, () -> patch(object, subresource, patch));
    }

    /// Deletes an object with its usual grace period, and its dependents in the background. For a
    /// pod that is the default, and is not sent, so its finalizer `orphan` still counts.
    ///
    /// @return false if it was gone already, also if another object has its name now
    public boolean delete(KubeObject object) {
        return delete(
                object,
                Optional.empty(),
                object.kind().equals(ApiKind.POD)
                        ? Optional.empty()
                        : Optional.of(PropagationPolicy.BACKGROUND));
    }

    /// Like [#delete(KubeObject)], with a grace period of zero and no propagation policy, which
    /// would remove the finalizer `orphan` or `foregroundDeletion` of an earlier deletion.
    public boolean deleteNow(KubeObject object) {
        return delete(object, Optional.of(0L), Optional.empty());
    }

    private boolean delete(
            KubeObject object, Optional<Long> graceSeconds, Optional<PropagationPolicy> policy) {
        var options = new ApiDeleteOptions(false, object.uid(), "", graceSeconds, policy);
        try {
            transport.send(new ApiRequest.Delete(object.kind(), object.key(), options));
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND, StatusReason.CONFLICT);
            return false;
        }
    }

    /// Empty if the request is refused for the expected reason.
    private static Optional<KubeObject> unless(
            StatusReason expected, Supplier<KubeObject> request) {
        try {
            return Optional.of(request.get());
        } catch (ApiException failure) {
            failure.throwUnless(expected);
            return Optional.empty();
        }
    }

    private KubeObject object(ApiRequest request) {
        return new KubeObject(request.kind(), transport.send(request));
    }
}
