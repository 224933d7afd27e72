package io.leme.gateway.kind.network.allocation;

import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.net.InetAddress;
import java.net.UnknownHostException;

/// The addresses of a network that services can have: all but the first, and in IPv4 the last.
///
/// @param network its address has no bits after the prefix
public record AddressRange(IpNetwork network) {
    /// As in kube-apiserver, an IPv6 network is at most a /64.
    private static final int MAX_HOST_BITS = 64;

    /// Indexes and their sums fit into a long. Addresses beyond them are given only on request.
    private static final int MAX_INDEX_BITS = 62;

    private static final int STATIC_DIVISOR = 16;
    private static final int MAX_STATIC = 256;

    public AddressRange {
        if (!isUsable(network)) {
            throw new IllegalArgumentException(network + " has no addresses for services");
        }
    }

    public static boolean isUsable(IpNetwork network) {
        return hostBits(network) >= 2 && hostBits(network) <= MAX_HOST_BITS;
    }

    private static int hostBits(IpNetwork network) {
        return network.address().bits() - network.prefixLength();
    }

    public IpFamily family() {
        return IpFamily.of(network.address());
    }

    Bands bands() {
        long all = 1L << Math.min(hostBits(network), MAX_INDEX_BITS);
        long reserved = family() == IpFamily.V4 ? 2 : 1;
        return new Bands(all - reserved, Bands.staticSize(all, STATIC_DIVISOR, MAX_STATIC));
    }

    /// The address with this index, from 0 on.
    public IpAddress address(long index) {
        byte[] bytes = network.address().address().getAddress();
        long offset = index + 1;
        for (int i = bytes.length - 1; offset != 0; i--, offset >>>= Byte.SIZE) {
            bytes[i] |= (byte) offset;
        }
        try {
            return new IpAddress(InetAddress.getByAddress(bytes));
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    boolean contains(IpAddress address) {
        boolean broadcast = family() == IpFamily.V4 && address.equals(address(bands().size()));
        return network.contains(address) && !address.equals(network.address()) && !broadcast;
    }

    @Override
    public String toString() {
        return network.toString();
    }
}
