package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;

/// Leases (`coordination.k8s.io`), the locks of leader elections. Updates must have a
/// resourceVersion.
public final class LeaseStrategy implements ResourceStrategy {
    private final ResourceDefinition definition =
            new ResourceDefinitionBuilder(
                            new GroupVersion("coordination.k8s.io", "v1"), "leases", "Lease")
                    .columns(
                            TableColumn.NAME,
                            TableColumn.text(
                                    "Holder",
                                    "Identity of the current holder of the lease",
                                    lease -> lease.at("/spec/holderIdentity").asText("")),
                            TableColumn.AGE)
                    .build();

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public void defaults(ObjectNode lease) {
        lease.withObjectProperty("spec");
    }

    /// The key prefix of Kubernetes, which has no group here.
    @Override
    public String keyPrefix() {
        return "/registry/leases/";
    }

    @Override
    public List<FieldError> validate(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>();
        RuleTable.check("lease", ValidatedField.root(object, errors));
        return errors;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }
}
