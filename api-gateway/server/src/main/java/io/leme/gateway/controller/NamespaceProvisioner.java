package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.IdempotentCreator;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Creates the missing namespaces of new objects, for the admission plugin
/// `NamespaceAutoProvision`.
///
/// @param catalog supplies the current catalog
public record NamespaceProvisioner(Supplier<ResourceCatalog> catalog) implements Consumer<String> {

    /// Webhooks and policies see the writes of this user, unlike those of the gateway itself.
    private static final RequestContext API_SERVER =
            new RequestContext(
                    new User(User.GATEWAY.name(), "", List.of(User.AUTHENTICATED, User.MASTERS)),
                    _ -> {});

    @Override
    public void accept(String name) {
        ObjectNode namespace = JsonNodeFactory.instance.objectNode();
        namespace.put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", name);
        new IdempotentCreator(catalog.get(), WriteOptions.DEFAULT, API_SERVER)
                .ensure(SystemObjectsBootstrap.NAMESPACES, "", namespace);
    }
}
