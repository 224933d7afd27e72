package io.leme.controllers.owner;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;

/// Deletes an object only in the version that was found to be expired, because a change that the
/// informer has not seen yet may have renewed it. That is a Conflict.
public final class ExpiredObjects {
    private ExpiredObjects() {}

    /// Sends no propagation policy, which would override a finalizer `orphan`.
    public static void delete(ApiClient client, KubeObject object) {
        delete(client, object, Optional.empty());
    }

    public static void delete(
            ApiClient client, KubeObject object, Optional<PropagationPolicy> policy) {
        var options =
                new ApiDeleteOptions(
                        false,
                        object.uid(),
                        object.meta().resourceVersion(),
                        Optional.empty(),
                        policy);
        try {
            client.send(new ApiRequest.Delete(object.kind(), object.key(), options));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
    }
}
