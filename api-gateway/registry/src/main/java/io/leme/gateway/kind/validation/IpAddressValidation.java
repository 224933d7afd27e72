package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.List;
import java.util.Optional;

/// Validates IP addresses and networks.
public final class IpAddressValidation {
    private IpAddressValidation() {}

    public static void address(ValidatedField address) {
        problems(address.text()).forEach(problem -> address.invalid(address.text(), problem));
    }

    static void notAnAddress(ValidatedField name) {
        if (IpAddress.isLiteral(name.text())) {
            name.invalid("must be a DNS name, not an IP address");
        }
    }

    /// The problems of an address; empty when it is valid.
    public static List<String> problems(String address) {
        if (IpAddress.parse(address).isPresent()) {
            return List.of();
        }
        return List.of(
                IpAddress.isLiteral(address)
                        ? "must not be an IPv4-mapped IPv6 address"
                        : "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
    }

    /// @return the network, unless it can't be parsed
    public static Optional<IpNetwork> network(ValidatedField network) {
        Optional<IpNetwork> read = IpNetwork.parse(network.text());
        if (read.isEmpty()) {
            network.invalid(
                    network.text(),
                    "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)");
        } else if (!read.get().equals(read.get().masked())) {
            network.invalid("must not have bits set beyond the prefix length");
        }
        return read;
    }

    /// An `ipBlock` of a network policy: the exceptions are inside its network.
    static void block(ValidatedField block) {
        IpNetwork whole = network(block.at("cidr")).orElse(null);
        if (whole == null) {
            return;
        }
        for (ValidatedField except : block.at("except").elements()) {
            network(except)
                    .filter(part ->
                            !whole.contains(part) || part.prefixLength() == whole.prefixLength())
                    .ifPresent(_ -> except.invalid("must be a strict subset of `cidr`"));
        }
    }
}
