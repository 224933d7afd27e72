package io.leme.gateway.cel.library;

import static io.leme.gateway.cel.library.OperandType.ADDRESS;
import static io.leme.gateway.cel.library.OperandType.NETWORK;
import static io.leme.gateway.cel.library.OperandType.TEXT;

import dev.cel.common.types.SimpleType;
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
                LibraryFunction.global("ip", TEXT, ADDRESS.type(), IpFunctions::address),
                LibraryFunction.global(
                        "isIP", TEXT, SimpleType.BOOL, text -> IpAddress.parse(text).isPresent()),
                LibraryFunction.global(
                        "ip.isCanonical",
                        TEXT,
                        SimpleType.BOOL,
                        text -> address(text).toString().equals(text)),
                LibraryFunction.global("string", ADDRESS, SimpleType.STRING, IpAddress::toString),
                LibraryFunction.member(
                        ADDRESS, "family", SimpleType.INT, address -> (long) address.family()),
                LibraryFunction.member(
                        ADDRESS,
                        "isUnspecified",
                        SimpleType.BOOL,
                        address -> address.address().isAnyLocalAddress()),
                LibraryFunction.member(
                        ADDRESS,
                        "isLoopback",
                        SimpleType.BOOL,
                        address -> address.address().isLoopbackAddress()),
                LibraryFunction.member(
                        ADDRESS,
                        "isLinkLocalMulticast",
                        SimpleType.BOOL,
                        address -> address.address().isMCLinkLocal()),
                LibraryFunction.member(
                        ADDRESS,
                        "isLinkLocalUnicast",
                        SimpleType.BOOL,
                        address -> address.address().isLinkLocalAddress()),
                LibraryFunction.member(
                        ADDRESS, "isGlobalUnicast", SimpleType.BOOL, IpAddress::isGlobalUnicast));
    }

    private static List<LibraryFunction> networks() {
        return List.of(
                LibraryFunction.global("cidr", TEXT, NETWORK.type(), IpFunctions::network),
                LibraryFunction.global(
                        "isCIDR", TEXT, SimpleType.BOOL, text -> IpNetwork.parse(text).isPresent()),
                LibraryFunction.global("string", NETWORK, SimpleType.STRING, IpNetwork::toString),
                LibraryFunction.member(
                        NETWORK, "containsIP", ADDRESS, SimpleType.BOOL, IpNetwork::contains),
                LibraryFunction.member(
                        NETWORK,
                        "containsIP",
                        TEXT,
                        SimpleType.BOOL,
                        (network, text) -> network.contains(address(text))),
                LibraryFunction.member(
                        NETWORK, "containsCIDR", NETWORK, SimpleType.BOOL, IpNetwork::contains),
                LibraryFunction.member(
                        NETWORK,
                        "containsCIDR",
                        TEXT,
                        SimpleType.BOOL,
                        (network, text) -> network.contains(network(text))),
                LibraryFunction.member(NETWORK, "ip", ADDRESS.type(), IpNetwork::address),
                LibraryFunction.member(NETWORK, "masked", NETWORK.type(), IpNetwork::masked),
                LibraryFunction.member(
                        NETWORK,
                        "prefixLength",
                        SimpleType.INT,
                        network -> (long) network.prefixLength()));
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
