package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.IpAddress;
import java.net.InetAddress;
import java.util.Optional;

/// Validates the addresses of endpoints, which may not be unspecified, loopback or link-local.
public final class EndpointAddressValidation {
    private EndpointAddressValidation() {}

    /// An address of Endpoints, whose syntax is reported twice, as in Kubernetes.
    static void address(ValidatedField address) {
        IpAddressValidation.address(address);
        if (IpAddress.parse(address.text()).isEmpty()) {
            address.invalid(address.text(), "must be a valid IP address");
        } else {
            reachable(address);
        }
    }

    /// The addresses of an endpoint of an EndpointSlice.
    ///
    /// @param type the type of the slice's addresses; others than these three are not validated
    public static void addresses(ValidatedField addresses, String type) {
        for (ValidatedField address : addresses.elements()) {
            switch (type) {
                case "IPv4" -> address(addresses, address, 4);
                case "IPv6" -> address(addresses, address, 6);
                case "FQDN" -> DomainNameValidation.domainName(address);
                default -> {
                    // The type is what is wrong.
                }
            }
        }
    }

    private static void address(ValidatedField addresses, ValidatedField address, int family) {
        Optional<IpAddress> read = IpAddress.parse(address.text());
        if (read.isEmpty()) {
            IpAddressValidation.address(address);
            return;
        }
        if (read.get().family() != family) {
            addresses.invalid(address.text(), "must be an IPv" + family + " address");
        }
        reachable(address);
    }

    /// Validates an address that can be parsed.
    static void reachable(ValidatedField field) {
        Optional<IpAddress> read = IpAddress.parse(field.text());
        if (read.isEmpty()) {
            return;
        }
        InetAddress address = read.get().address();
        if (address.isAnyLocalAddress()) {
            field.invalid("may not be unspecified (" + field.text() + ")");
        } else if (address.isLoopbackAddress()) {
            field.invalid("may not be in the loopback range (127.0.0.0/8, ::1/128)");
        } else if (address.isLinkLocalAddress()) {
            field.invalid("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        } else if (address.isMCLinkLocal()) {
            field.invalid("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        }
    }
}
