package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.RuleSink;
import io.leme.machinery.meta.NamespacedName;

/// Hands the objects of a cluster-scoped resource to an admission plugin.
public record RuleListener(RuleSink sink) implements ResourceInformer.Listener {
    @Override
    public void put(NamespacedName name, ObjectNode object) {
        sink.put(name.name(), object);
    }

    @Override
    public void remove(NamespacedName name) {
        sink.remove(name.name());
    }
}
