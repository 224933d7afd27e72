package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.TlsMaterial;
import io.leme.client.error.Await;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.config.StoreAccess;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The client of the store, with checks whether the store can be used.
///
/// @param client shared by everything that reads or writes objects
/// @param probedKey read to find out whether the store answers
record StoreConnection(LemeClient client, ByteSequence probedKey) implements AutoCloseable {
    /// For each watch of the store, which keeps further events in its history.
    private static final long WATCH_BUFFER_BYTES = 2 << 20;

    /// Requests use several connections, because one thread serves each and would limit the rate.
    private static final int REQUEST_CONNECTIONS =
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    /// For the other members after the first has answered.
    private static final long STATUS_WAIT_MILLIS = 3000;

    /// Creates the client; connections are opened on first use.
    ///
    /// @throws StartupException if an endpoint or a file is invalid
    static StoreConnection to(StoreAccess access, InstantSource clock) {
        try {
            return new StoreConnection(
                    client(access, clock), ByteSequence.utf8(access.prefix() + "/health"));
        } catch (IllegalArgumentException | PkiException e) {
            throw new StartupException("the store can't be used: " + e.getMessage(), e);
        }
    }

    private static LemeClient client(StoreAccess access, InstantSource clock) {
        var builder =
                LemeClient.builder()
                        .endpoints(access.endpoints().toArray(String[]::new))
                        .policy(EndpointPolicy.STICKY)
                        .separateConnections(REQUEST_CONNECTIONS)
                        .watchBufferBytes(WATCH_BUFFER_BYTES)
                        .userAgent("leme-gateway");
        boolean secure = access.endpoints().stream().anyMatch(each -> each.startsWith("https:"));
        if (secure) {
            Path certificate = access.identity().map(IdentityFiles::certificate).orElse(null);
            Path key = access.identity().map(IdentityFiles::key).orElse(null);
            builder.tls(
                    new TlsMaterial(
                            null,
                            certificate,
                            key,
                            ClientTls.trustManager(access.authority(), clock)));
        }
        return builder.build();
    }

    /// Checks that the store has a quorum and accepts writes from this gateway.
    ///
    /// @throws StoreException if it doesn't
    void requireWritable() {
        requireMember();
        client.kv().txn(noOpWrite());
    }

    /// Checks that the store has a quorum and lets this gateway read.
    ///
    /// @throws StoreException if it doesn't
    void requireReadable() {
        requireMember();
        client.kv().get(probedKey);
    }

    /// Deletes the key if its version is below 0, which is never true. The transaction changes
    /// nothing, but the store refuses it to a caller without write permission.
    private Txn noOpWrite() {
        return Txn.when(Compare.version(probedKey, Compare.Relation.LESS, 0))
                .then(Operation.delete(probedKey));
    }

    /// The reason why the store can't be read; empty if it can.
    Optional<String> fault() {
        try {
            client.kv().get(probedKey);
            return Optional.empty();
        } catch (StoreException e) {
            return Optional.of(e.text());
        }
    }

    /// Checks that at least one member answers. The client does not retry a request to a single
    /// member, so an untrusted certificate is reported at once. All are asked together, so that a
    /// silent one delays the start only briefly.
    private void requireMember() {
        Maintenance members = client.maintenance();
        var statuses = members.endpoints().stream().map(members::statusAsync).toList();
        var answered = new CompletableFuture<Boolean>();
        for (var status : statuses) {
            var _ = status.thenRun(() -> answered.complete(true));
        }
        var all =
                CompletableFuture.allOf(statuses.toArray(CompletableFuture<?>[]::new))
                        .handle((_, _) ->
                                answered.complete(
                                        statuses.stream()
                                                .anyMatch(
                                                        each -> !each.isCompletedExceptionally())));
        if (Await.answer(answered)) {
            Await.answer(all.completeOnTimeout(false, STATUS_WAIT_MILLIS, TimeUnit.MILLISECONDS));
            requireOneCluster(members.endpoints(), statuses);
            return;
        }
        @Nullable StoreException failure = null;
        for (var status : statuses) {
            try {
                Await.answer(status);
                return;
            } catch (StoreException e) {
                if (failure == null || StoreRetry.isRetryable(e)) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /// The client would keep to one of the clusters, but perhaps to another at the next start.
    private static void requireOneCluster(
            List<Endpoint> endpoints, List<CompletableFuture<MemberStatus>> statuses) {
        Map<Long, String> clusters = new LinkedHashMap<>();
        for (int i = 0; i < endpoints.size(); i++) {
            if (statuses.get(i).state() == Future.State.SUCCESS) {
                long id = statuses.get(i).resultNow().identity().clusterId();
                clusters.putIfAbsent(id, "%s is in %x".formatted(endpoints.get(i), id));
            }
        }
        if (clusters.size() > 1) {
            throw new StartupException(
                    "the store's endpoints belong to different clusters (%s): list those of one"
                            .formatted(String.join(", ", clusters.values())));
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
