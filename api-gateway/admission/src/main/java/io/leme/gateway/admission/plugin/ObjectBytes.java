package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.ObjectMeta;
import java.math.BigDecimal;

/// The quota resource for the length of the JSON of all objects in a namespace, except its quotas.
/// Scopes do not apply to it.
public final class ObjectBytes {
    public static final String NAME = "leme.io/object-bytes";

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
        return Math.max(0, bytes - JsonText.compact(old).length);
    }

    /// The usage up to which a request is admitted. A status and a terminating object may grow to
    /// twice the limit, because kubelets and finalizers have to finish in a full namespace too.
    static BigDecimal ceiling(AdmissionRequest request, BigDecimal limit) {
        ObjectNode old = request.oldObject();
        boolean finishing =
                old != null
                        && (!request.subresource().isEmpty() || ObjectMeta.of(old).isTerminating());
        return finishing ? limit.add(limit) : limit;
    }
}
