package io.leme.gateway.server;

import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.Selectors;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;

/// Runs the permission checks of admission plugins and policies on the gateway's authorizer.
record AuthorizerCheck(Authorizer authorizer) implements PermissionCheck, RequesterPermissions {
    @Override
    public Answer onResource(User user, ResourceAccess access) {
        return answer(
                user,
                new Action.OnResource(
                        access.verb(),
                        access.group(),
                        access.resource(),
                        access.subresource(),
                        access.namespace(),
                        access.name(),
                        Rule.ALL,
                        new Selectors.OfText(access.fieldSelector(), access.labelSelector())));
    }

    @Override
    public Answer onPath(User user, String verb, String path) {
        return answer(user, new Action.OnPath(verb, path));
    }

    @Override
    public boolean allow(
            User requester,
            String verb,
            GroupResource resource,
            String subresource,
            NamespacedName name) {
        var action =
                new Action.OnResource(
                        verb,
                        resource.group(),
                        resource.resource(),
                        subresource,
                        name.namespace(),
                        name.name());
        return authorizer.decide(requester, action) instanceof Decision.Allowed;
    }

    private Answer answer(User user, Action action) {
        Decision decision = authorizer.decide(user, action);
        return decision instanceof Decision.Failed
                ? new Answer(false, "", decision.reason())
                : new Answer(decision instanceof Decision.Allowed, decision.reason());
    }
}
