package io.leme.launcher.terminal.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.Expiry;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of `leme status`, and the form of its JSON.
///
/// @param backups null except for `leme up`
record StatusReport(
        List<StoreHealth> stores,
        List<GatewayHealth> gateways,
        @Nullable Backups backups,
        List<Trouble> problems) {
    enum GatewayState {
        READY,
        UNREADY,
        UNREACHABLE;

        @JsonValue
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param machine the name of its member; empty if it has none
    /// @param selected whether it is the one that the kubeconfig names
    /// @param error why it is not ready
    /// @param indexing the part that the index has, of each resource whose index is being built
    record GatewayHealth(
            String url,
            String machine,
            boolean selected,
            GatewayState state,
            String error,
            @Nullable Expiry certificate,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> indexing) {}

    /// @param alert the name of the rule that fires for it; empty if a gateway of 0.5 has found it
    record Trouble(String problem, String remedy, String alert) {}

    /// @param lastEpochSeconds of `leme backup`; 0 if it has never run, and -1 if that is unknown
    /// @param archiveHasKeys whether `leme restore` would find the cluster's keys in an archive
    record Backups(long lastEpochSeconds, boolean archiveHasKeys) {}

    /// @param server the name of a member, or the URL of a gateway
    record FirstExpiry(String server, String file, long epochSeconds) {
        Instant time() {
            return Instant.ofEpochSecond(epochSeconds);
        }
    }

    /// The last moment to which the whole cluster can be restored from its archive.
    private Optional<Instant> archived() {
        return stores.stream()
                .filter(_ -> backups != null && backups.archiveHasKeys())
                .filter(store -> store.members().stream().noneMatch(store::missesArchive))
                .filter(store -> store.archives().allMatch(ArchiveFigures::restorable))
                .flatMap(StoreHealth::archives)
                .filter(each -> each.completeEpochSeconds() > 0)
                .map(each -> Instant.ofEpochSecond(each.completeEpochSeconds()))
                .max(Comparator.naturalOrder());
    }

    /// The last moment that `leme backup` or an archive has saved.
    Optional<Instant> lastBackup() {
        Stream<Instant> taken =
                Stream.ofNullable(backups)
                        .filter(each -> each.lastEpochSeconds() > 0)
                        .map(each -> Instant.ofEpochSecond(each.lastEpochSeconds()));
        return Stream.concat(taken, archived().stream()).max(Comparator.naturalOrder());
    }

    /// The first to expire among those of all servers.
    @JsonProperty
    @Nullable FirstExpiry certificate() {
        Stream<FirstExpiry> ofMembers =
                stores.stream()
                        .flatMap(store -> store.members().stream())
                        .flatMap(each ->
                                held(
                                        each.name(),
                                        each.status() == null
                                                ? null
                                                : each.status().certificate()));
        return Stream.concat(
                        ofMembers,
                        gateways.stream().flatMap(each -> held(each.url(), each.certificate())))
                .min(Comparator.comparingLong(FirstExpiry::epochSeconds))
                .orElse(null);
    }

    private static Stream<FirstExpiry> held(String server, @Nullable Expiry expiry) {
        return expiry == null
                ? Stream.empty()
                : Stream.of(new FirstExpiry(server, expiry.file(), expiry.epochSeconds()));
    }
}
