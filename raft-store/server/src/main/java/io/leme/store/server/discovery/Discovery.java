package io.leme.store.server.discovery;

import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.rpc.discovery.DiscoveryRegistry;
import io.leme.store.rpc.discovery.V2Registry;
import io.leme.store.rpc.discovery.V3Registry;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes the settings of a member with the initial members that its flags tell it to look up.
public final class Discovery {
    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    private Discovery() {}

    /// Returns `settings` itself if they ask for no discovery. Waits without a time limit for a
    /// discovery service and for the other members, as etcd does.
    ///
    /// @throws InvalidSettingsException when this member is not among those that are found
    public static StoreSettings complete(StoreSettings settings) {
        if (settings.discovery().isEmpty()) {
            return settings;
        }
        MemberSettings member = settings.member();
        try {
            String found =
                    switch (settings.discovery().get()) {
                        case DiscoverySettings.Dns dns ->
                                new SrvDiscovery("dns:")
                                        .initialCluster(dns, member.name(), member.urls().peer());
                        case DiscoverySettings.V2 v2 -> join(new V2Registry(v2), member);
                        case DiscoverySettings.V3 v3 -> join(new V3Registry(v3), member);
                    };
            LOG.info("discovered the initial cluster {}", found);
            return settings.discovered(found);
        } catch (IOException failure) {
            throw problem(String.valueOf(failure.getMessage()));
        }
    }

    private static String join(DiscoveryRegistry registry, MemberSettings member) {
        String entry =
                member.urls().peer().stream()
                        .map(url -> member.name() + "=" + url)
                        .collect(Collectors.joining(","));
        try (registry) {
            return new Registration(registry, pause -> LockSupport.parkNanos(pause.toNanos()))
                    .join(Long.toHexString(member.id()), entry);
        }
    }

    static InvalidSettingsException problem(String what) {
        return new InvalidSettingsException("discovery: " + what);
    }
}
