package io.leme.gateway.kind.network;

import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import java.util.List;
import java.util.Optional;

/// The configured addresses and ports of services.
///
/// @param ranges one, or one for each IP family; the first has the default family
public record ServiceNetwork(List<AddressRange> ranges, PortRange nodePorts) {
    private static final PortRange STANDARD_PORTS = new PortRange(30_000, 32_767);

    /// The default network.
    public static final ServiceNetwork STANDARD =
            new ServiceNetwork(IpNetwork.parse("10.96.0.0/16").orElseThrow());

    public ServiceNetwork {
        ranges = List.copyOf(ranges);
        if (ranges.isEmpty()
                || ranges.stream().map(AddressRange::family).distinct().count() < ranges.size()) {
            throw new IllegalArgumentException(
                    "expected one network for each IP family: " + ranges);
        }
    }

    /// One network, with the standard node ports.
    public ServiceNetwork(IpNetwork network) {
        this(List.of(new AddressRange(network)), STANDARD_PORTS);
    }

    /// The address of the service `kubernetes`.
    public IpAddress first() {
        return ranges.getFirst().address(0);
    }

    /// The family of services that name none.
    public IpFamily defaultFamily() {
        return ranges.getFirst().family();
    }

    Optional<AddressRange> range(IpFamily family) {
        return ranges.stream().filter(each -> each.family() == family).findFirst();
    }

    boolean isDualStack() {
        return ranges.size() > 1;
    }
}
