package io.leme.gateway.authz.node;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.GoText;
import java.util.List;

/// Authorizes kubelets, which are the users `system:node:NAME` in the group `system:nodes`.
///
/// Threads: any, but no event loop.
public final class NodeAuthorizer implements Authorizer {
    private static final String USER_PREFIX = "system:node:";

    private final Features features;

    private volatile NodeGraph graph = new NodeGraph(new ResourceCatalog(List.of()));

    public NodeAuthorizer(Features features) {
        this.features = features;
    }

    /// Names the objects from which the graph follows. Until then, no node uses anything.
    public void follow(ResourceCatalog catalog) {
        graph = new NodeGraph(catalog);
    }

    @Override
    public Decision decide(User user, Action action) {
        if (!isKubelet(user) || !(action instanceof Action.OnResource asked)) {
            return new Decision.NoOpinion("");
        }
        String node = user.name().substring(USER_PREFIX.length());
        if (node.isEmpty()) {
            return new Decision.NoOpinion("unknown node for user " + GoText.quoted(user.name()));
        }
        return new KubeletAction(node, asked, graph, features).decide();
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return List.of();
    }

    @Override
    public List<String> rulesErrors(User user) {
        return isKubelet(user)
                ? List.of("node authorizer does not support user rule resolution")
                : List.of();
    }

    private static boolean isKubelet(User user) {
        return user.name().startsWith(USER_PREFIX) && user.groups().contains(User.NODES);
    }
}
