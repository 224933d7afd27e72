package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.EndpointAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;

/// Endpoint slices: all addresses are of the type of the slice.
public final class EndpointSliceRules implements KindRules {
    /// The generation counts changes of the labels as well.
    @Override
    public void prepareForUpdate(ObjectNode slice, ObjectNode current, String subresource) {
        ObjectMeta before = ObjectMeta.of(current);
        ObjectMeta meta = ObjectMeta.of(slice);
        if (!meta.labels().equals(before.labels())) {
            meta.setGeneration(before.generation() + 1);
        }
    }

    @Override
    public void validate(ValidatedField slice) {
        for (ValidatedField endpoint : slice.at("endpoints").elements()) {
            EndpointAddressValidation.addresses(
                    endpoint.at("addresses"), slice.at("addressType").text());
        }
    }
}
