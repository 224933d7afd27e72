package io.leme.store.ratis.config;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.config.RatisSettings.Timing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Creates the settings of a member that listens on one address, and syncs its log.
public record RatisSettingsFixture(
        Path directory,
        long self,
        long cluster,
        List<Member> members,
        Address listen,
        Timing timing,
        Optional<PeerTls> tls) {

    public RatisSettings settings() {
        return settings(false);
    }

    public RatisSettings settings(boolean joining) {
        return new RatisSettings(
                directory,
                self,
                cluster,
                members,
                new PeerListeners(List.of(listen), false, Set.of()),
                timing,
                tls,
                joining,
                true,
                RatisSettings.USUAL_ENTRY_BYTES);
    }
}
