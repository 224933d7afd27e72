package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Networks of services: one for each IP family. A second one can be added, and none be changed.
public final class ServiceCidrRules implements KindRules {
    @Override
    public void validate(ValidatedField object) {
        ValidatedField networks = networks(object);
        if (networks.elements().size() > 2) {
            networks.invalid(object.tree().path("spec"), "may only hold up to 2 values");
            return;
        }
        Set<Integer> families = new HashSet<>();
        for (ValidatedField network : networks.elements()) {
            Optional<IpNetwork> read = IpAddressValidation.network(network);
            if (read.isPresent() && !families.add(read.get().address().family())) {
                networks.invalid(
                        "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                                + " 2001:db8::/64");
            }
        }
    }

    @Override
    public void validateUpdate(ValidatedField object, ObjectNode current) {
        ValidatedField networks = networks(object);
        List<ValidatedField> after = networks.elements();
        JsonNode before = current.at("/spec/cidrs");
        if (after.size() != before.size() && (before.size() != 1 || after.size() != 2)) {
            networks.invalid("field is immutable");
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            if (!after.get(i).value().equals(before.get(i))) {
                after.get(i).invalid("field is immutable");
            }
        }
    }

    private static ValidatedField networks(ValidatedField object) {
        return object.at("spec").at("cidrs");
    }
}
