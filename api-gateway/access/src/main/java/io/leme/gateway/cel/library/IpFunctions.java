package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.INT;
import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.ADDRESS;
import static io.leme.gateway.cel.library.OperandType.NETWORK;
import static io.leme.gateway.cel.library.OperandType.TEXT;

import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.List;
import java.util.stream.Stream;

/// Kubernetes' IP and CIDR libraries: `ip`, `isIP`, `ip.isCanonical`, `cidr` and `isCIDR`, and the
/// methods of both types.
final class IpFunctions {
    /// Kubernetes repeats this text in its message.
    private static final String NOT_A_NETWORK =
            "network address parse error during conversion from string: ";

    private IpFunctions() {}

    static List<LibraryFunction> all() {
        return Stream.concat(addresses().stream(), networks().stream()).toList();
    }

    private static List<LibraryFunction> addresses() {
        return List.of(
                global("ip", TEXT, ADDRESS.type(), IpFunctions::address),
                global("isIP", TEXT, BOOL, text -> IpAddress.parse(text).isPresent()),
                global("ip.isCanonical", TEXT, BOOL, text -> address(text).toString().equals(text)),
                global("string", ADDRESS, STRING, IpAddress::toString),
                member(ADDRESS, "family", INT, ip -> (long) ip.family()),
                member(ADDRESS, "isUnspecified", BOOL, ip -> ip.address().isAnyLocalAddress()),
                member(ADDRESS, "isLoopback", BOOL, ip -> ip.address().isLoopbackAddress()),
                member(ADDRESS, "isLinkLocalMulticast", BOOL, ip -> ip.address().isMCLinkLocal()),
                member(
                        ADDRESS,
                        "isLinkLocalUnicast",
                        BOOL,
                        ip -> ip.address().isLinkLocalAddress()),
                member(ADDRESS, "isGlobalUnicast", BOOL, IpAddress::isGlobalUnicast));
    }

    private static List<LibraryFunction> networks() {
        return List.of(
                global("cidr", TEXT, NETWORK.type(), IpFunctions::network),
                global("isCIDR", TEXT, BOOL, text -> IpNetwork.parse(text).isPresent()),
                global("string", NETWORK, STRING, IpNetwork::toString),
                member(NETWORK, "containsIP", ADDRESS, BOOL, IpNetwork::contains),
                member(
                        NETWORK,
                        "containsIP",
                        TEXT,
                        BOOL,
                        (network, text) -> network.contains(address(text))),
                member(NETWORK, "containsCIDR", NETWORK, BOOL, IpNetwork::contains),
                member(
                        NETWORK,
                        "containsCIDR",
                        TEXT,
                        BOOL,
                        (network, text) -> network.contains(network(text))),
                member(NETWORK, "ip", ADDRESS.type(), IpNetwork::address),
                member(NETWORK, "masked", NETWORK.type(), IpNetwork::masked),
                member(NETWORK, "prefixLength", INT, network -> (long) network.prefixLength()));
    }

    private static IpAddress address(String text) {
        return IpAddress.parse(text)
                .orElseThrow(() -> new CallFailedException(problemOfAddress(text)));
    }

    private static String problemOfAddress(String text) {
        String shown = '"' + text + '"';
        if (IpAddress.isLiteral(text)) {
            return "IPv4-mapped IPv6 address " + shown + " is not allowed";
        }
        int zone = text.indexOf('%');
        if (zone > 0 && IpAddress.isLiteral(text.substring(0, zone))) {
            return "IP address " + shown + " with zone value is not allowed";
        }
        return "IP Address %s parse error during conversion from string: %s"
                .formatted(shown, IpParseError.of(text));
    }

    private static IpNetwork network(String text) {
        return IpNetwork.parse(text)
                .orElseThrow(() ->
                        new CallFailedException(
                                NOT_A_NETWORK.repeat(2) + IpParseError.ofNetwork(text)));
    }
}
