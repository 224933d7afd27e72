package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;

/// Service accounts, with their subresource `token`.
public final class ServiceAccountStrategy implements ResourceStrategy {
    private final ResourceDefinition definition =
            new ResourceDefinitionBuilder(
                            new GroupVersion("", "v1"), "serviceaccounts", "ServiceAccount")
                    .shortNames("sa")
                    .subresource(TokenRequests.SUBRESOURCE)
                    .columns(TableColumn.NAME, TableColumn.AGE)
                    .build();

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    /// A secret of an account is named by its name alone, so it is always in the same namespace.
    @Override
    public void prepareForCreate(ObjectNode account) {
        account.path("secrets").forEach(secret -> ((ObjectNode) secret).retain("name"));
    }

    @Override
    public void prepareForUpdate(ObjectNode account, ObjectNode current, String subresource) {
        prepareForCreate(account);
    }

    @Override
    public boolean returnsDeletedObject() {
        return true;
    }
}
