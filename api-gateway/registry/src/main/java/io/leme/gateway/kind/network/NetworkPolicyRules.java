package io.leme.gateway.kind.network;

import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.List;
import java.util.stream.Stream;

/// Network policies: their ports, peers and address blocks.
public final class NetworkPolicyRules implements KindRules {
    private static final List<String> TYPES = List.of("Ingress", "Egress");

    @Override
    public void validate(ValidatedField policy) {
        ValidatedField spec = policy.at("spec");
        for (String direction : List.of("ingress", "egress")) {
            for (ValidatedField rule : spec.at(direction).elements()) {
                rule.at("ports").elements().forEach(NetworkPolicyRules::port);
                String peers = direction.equals("ingress") ? "from" : "to";
                rule.at(peers).elements().forEach(NetworkPolicyRules::peer);
            }
        }
        ValidatedField types = spec.at("policyTypes");
        if (types.value().size() > TYPES.size()) {
            types.invalid("may not specify more than two policyTypes");
            return;
        }
        for (ValidatedField type : types.elements()) {
            type.oneOf(TYPES);
        }
    }

    private static void port(ValidatedField entry) {
        ValidatedField port = entry.at("port");
        ValidatedField end = entry.at("endPort");
        if (port.isPresent()) {
            IntOrPercentValidation.port(port);
        }
        if (!end.isPresent()) {
            return;
        }
        if (!port.isPresent()) {
            end.invalid("may not be specified when `port` is not specified");
        } else if (port.value().isTextual()) {
            end.invalid("may not be specified when `port` is non-numeric");
        } else {
            if (end.number() < port.number()) {
                end.invalid("must be greater than or equal to `port`");
            }
            IntOrPercentValidation.port(end);
        }
    }

    private static void peer(ValidatedField peer) {
        ValidatedField block = peer.at("ipBlock");
        long selectors =
                Stream.of("podSelector", "namespaceSelector")
                        .filter(each -> peer.at(each).isPresent())
                        .count();
        if (block.isPresent()) {
            block(block);
            if (selectors > 0) {
                peer.forbidden("may not specify both ipBlock and another peer");
            }
        } else if (selectors == 0) {
            peer.required("must specify a peer");
        }
    }

    private static void block(ValidatedField block) {
        ValidatedField whole = block.at("cidr");
        if (!whole.isNonEmpty()) {
            whole.required("");
            return;
        }
        IpAddressValidation.network(whole)
                .ifPresent(network -> {
                    for (ValidatedField except : block.at("except").elements()) {
                        IpAddressValidation.network(except)
                                .filter(part ->
                                        !network.contains(part)
                                                || part.prefixLength() == network.prefixLength())
                                .ifPresent(
                                        _ -> except.invalid("must be a strict subset of `cidr`"));
                    }
                });
    }
}
