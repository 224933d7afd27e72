package io.leme.gateway.admission.policy;

import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.ServedTypes;

/// The dependencies that the policies share.
///
/// @param lookup finds namespaces and parameters
/// @param permissions for expressions with `authorizer`
public record PolicyContext(
        ObjectLookup lookup,
        ServedTypes types,
        AdmissionExpressions language,
        PermissionCheck permissions) {}
