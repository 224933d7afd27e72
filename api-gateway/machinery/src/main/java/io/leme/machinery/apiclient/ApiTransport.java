package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.List;
import java.util.Optional;

/// Carries the requests of one user to the API server. Calls block; any thread may make them.
public interface ApiTransport {
    /// @return the body of the response, an object or a Status; not to be changed
    ObjectNode send(ApiRequest request);

    /// Lists the most recent state.
    ///
    /// @param namespace empty for all namespaces, and for a cluster-scoped kind
    Listing list(ApiKind kind, String namespace, LabelSelector selector);

    /// Reports the changes in all namespaces after a resource version, and returns when the server
    /// ends the watch.
    void watch(ApiKind kind, long resourceVersion, WatchListener listener)
            throws InterruptedException;

    /// Finds a kind by discovery.
    Optional<ApiKind> discover(String apiVersion, String kind);

    /// The objects of a kind at a resource version.
    ///
    /// @param unreadable the objects that may belong to it, but can't be decrypted or decoded
    record Listing(List<KubeObject> items, List<NamespacedName> unreadable, long resourceVersion) {}

    /// Receives the events of a watch.
    interface WatchListener {
        void put(KubeObject object);

        /// @param object its last state, with the resource version of the deletion
        void remove(KubeObject object);

        /// The object exists, but can't be decrypted or decoded.
        void unreadable(NamespacedName name, long resourceVersion);

        void bookmark(long resourceVersion);
    }

    /// Opens transports.
    @FunctionalInterface
    interface Factory {
        /// @param fieldManager of the writes; tools ignore changes by the names of Kubernetes' own
        ///   components, such as `kube-controller-manager`
        ApiTransport open(User user, String fieldManager);
    }
}
