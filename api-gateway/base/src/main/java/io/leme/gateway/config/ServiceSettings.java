package io.leme.gateway.config;

import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import java.util.List;
import java.util.Locale;

/// The addresses and ports of services, and how the service `kubernetes` is maintained.
///
/// @param networks of the cluster IPs: one, or one for each IP family, the default one first
/// @param kubernetesNodePort of the service `kubernetes`; 0 for none
/// @param serverCount of the API servers, for [Reconciler#MASTER_COUNT]
public record ServiceSettings(
        List<IpNetwork> networks,
        PortRange nodePorts,
        int kubernetesNodePort,
        Reconciler reconciler,
        int serverCount) {
    public static final String DEFAULT_NETWORK = "10.96.0.0/16";
    public static final ServiceSettings STANDARD =
            new ServiceSettings(
                    List.of(IpNetwork.parse(DEFAULT_NETWORK).orElseThrow()),
                    new PortRange(30_000, 32_767),
                    0,
                    Reconciler.LEASE,
                    1);

    /// How the endpoints of the service `kubernetes` are found.
    public enum Reconciler {
        LEASE,
        MASTER_COUNT,
        /// Others maintain them.
        NONE;

        /// As in `--endpoint-reconciler-type`.
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public ServiceSettings {
        networks = List.copyOf(networks);
    }

    /// The network of the default family.
    public IpNetwork network() {
        return networks.getFirst();
    }
}
