package io.leme.common.x509;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// IP addresses as certificates have them.
final class IpAddresses {
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;

    /// The JDK also takes `127.1`, leading zeros, zones and brackets.
    private static final Pattern LITERAL =
            Pattern.compile(
                    "((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})|[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    private IpAddresses() {}

    static boolean isLength(int bytes) {
        return bytes == V4_BYTES || bytes == V6_BYTES;
    }

    /// Empty for a text that is no address.
    static Optional<InetAddress> parse(String text) {
        try {
            return LITERAL.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    /// An IPv4 address that is mapped to IPv6 equals the one of 4 bytes.
    static InetAddress of(byte[] address) {
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException wrongLength) {
            throw new IllegalArgumentException(Arrays.toString(address), wrongLength);
        }
    }
}
