package io.leme.gateway.controller;

import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;

/// Write operations that the built-in controllers share.
public final class ControllerWrites {
    /// Has the field manager of kube-controller-manager, because tools ignore changes by that name.
    public static final WriteOptions OPTIONS =
            WriteOptions.DEFAULT.managedBy("kube-controller-manager");

    private ControllerWrites() {}

    /// Deletes an object, unless it is gone or does not meet the preconditions in the options.
    ///
    /// @return false after a conflict
    public static boolean delete(
            Resource resource,
            RequestContext context,
            NamespacedName name,
            ApiDeleteOptions options) {
        try {
            resource.delete(context, name, options);
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND, StatusReason.CONFLICT);
            return failure.is(StatusReason.NOT_FOUND);
        }
    }
}
