package io.leme.gateway.http.discovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersion;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/// Serves `/`: the paths of the server, as `kubectl get --raw /` and `kubectl proxy` show them.
public final class RootPathsHandler implements Handler {
    private final byte[] body;

    /// @param others the paths beside those of groups and versions
    public RootPathsHandler(ResourceCatalog catalog, Collection<String> others) {
        Set<String> paths = new TreeSet<>(others);
        for (GroupVersion each : catalog.groupVersions()) {
            String group = each.group().isEmpty() ? "/api" : "/apis/" + each.group();
            paths.add(group);
            paths.add(group + "/" + each.version());
        }
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        paths.forEach(document.putArray("paths")::add);
        this.body = JsonText.pretty(document);
    }

    @Override
    public Reply handle(Exchange exchange) {
        return Reply.json(Reply.OK, body);
    }
}
