package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Grants the gateway's client certificate access to the kubelet API. The certificate has no group,
/// so it has no other permissions.
public record KubeletClientBinding(Supplier<ResourceCatalog> catalog, Authorizer authorizer) {
    private static final Action KUBELET_API =
            new Action.OnResource("create", "", "nodes", "proxy", "", "");
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(5);

    /// Creates the binding `leme:kubelet-client` unless the user has the permission. Waits until it
    /// is in effect, because kubelets remember a refusal for half a minute.
    public void ensure(String userName) {
        User user = User.authenticated(userName, "", List.of());
        if (isAllowed(user) || !create(userName)) {
            return;
        }
        var limit = new WaitLimit(LONGEST_WAIT);
        while (!isAllowed(user) && !limit.isOver()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private boolean isAllowed(User user) {
        return authorizer.decide(user, KUBELET_API) instanceof Decision.Allowed;
    }

    /// @return false if the binding exists, which is then left as its owner has made it
    private boolean create(String userName) {
        ObjectNode binding = JsonNodeFactory.instance.objectNode();
        binding.put("apiVersion", RbacResources.GROUP + "/v1").put("kind", "ClusterRoleBinding");
        binding.putObject("metadata").put("name", "leme:kubelet-client");
        refer(binding.putObject("roleRef"), "ClusterRole", "system:kubelet-api-admin");
        refer(binding.putArray("subjects").addObject(), "User", userName);
        try {
            catalog.get()
                    .find(RbacResources.CLUSTER_BINDINGS)
                    .orElseThrow()
                    .create(RequestContext.GATEWAY, "", binding, WriteOptions.DEFAULT);
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.ALREADY_EXISTS);
            return false;
        }
    }

    private static void refer(ObjectNode reference, String kind, String name) {
        reference.put("apiGroup", RbacResources.GROUP).put("kind", kind).put("name", name);
    }
}
