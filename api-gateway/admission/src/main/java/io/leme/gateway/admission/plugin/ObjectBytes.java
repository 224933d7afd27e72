package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.ObjectMeta;

/// The quota resource for the length of the JSON of all objects in a namespace, except events and
/// quotas. Scopes do not apply to it.
public final class ObjectBytes {
    public static final String NAME = "leme.io/object-bytes";

    /// Up to this length a status is written, and a terminating object changed, also in a namespace
    /// that is full. Kubelets and finalizers could not finish their work otherwise.
    private static final int EXEMPT_BYTES = 64 * 1024;

    private ObjectBytes() {}

    /// The bytes that a request is charged for; 0 if the object does not grow.
    static long growth(AdmissionRequest request, ObjectNode object) {
        if (request.resource()
                .groupResource()
                .equals(ResourceQuotaAdmission.QUOTAS.groupResource())) {
            return 0;
        }
        int bytes = JsonText.compact(object).length;
        ObjectNode old = request.oldObject();
        if (old == null) {
            return request.subresource().isEmpty() ? bytes : 0;
        }
        boolean exempt =
                bytes <= EXEMPT_BYTES
                        && (!request.subresource().isEmpty() || ObjectMeta.of(old).isTerminating());
        return exempt ? 0 : Math.max(0, bytes - JsonText.compact(old).length);
    }
}
