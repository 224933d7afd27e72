package io.leme.controllers.ipam;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.IpNetwork;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The addresses of an IPv4 network, as numbers.
public record Ipv4Range(long first, long size) {
    /// @param network of IPv4
    public static Ipv4Range of(IpNetwork network) {
        int first = ByteBuffer.wrap(network.masked().address().address().getAddress()).getInt();
        return new Ipv4Range(
                Integer.toUnsignedLong(first), 1L << (Integer.SIZE - network.prefixLength()));
    }

    /// The pod range of a node; empty if it has none for IPv4.
    public static Optional<Ipv4Range> ofNode(KubeObject node) {
        return node.spec()
                .path("podCIDRs")
                .valueStream()
                .flatMap(each -> IpNetwork.parse(each.asText()).stream())
                .filter(network -> network.address().family() == 4)
                .findFirst()
                .map(Ipv4Range::of);
    }

    public long end() {
        return first + size;
    }

    /// @param offset from the first address
    public String address(long offset) {
        long ip = first + offset;
        return (ip >> 24) + "." + (ip >> 16 & 0xFF) + "." + (ip >> 8 & 0xFF) + "." + (ip & 0xFF);
    }
}
