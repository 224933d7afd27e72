package io.leme.gateway.keys.grpc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.CallHead;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The decisions about recent callers, by the heads of their calls. A caller becomes known in the
/// background, while the filters serve its first call, and only with valid credentials.
///
/// Threads: any; nothing waits.
final class KnownCallers {
    private static final List<KeyRight> VERBS =
            List.of(
                    KeyRight.GET,
                    KeyRight.LIST,
                    KeyRight.UPDATE,
                    KeyRight.DELETE,
                    KeyRight.DELETE_COLLECTION);

    /// A caller's decisions are renewed at this age by its next call, before they end.
    private static final long RENEWAL_NANOS = KeptDecisions.LIFETIME.toNanos() / 4 * 3;

    private static final Duration IDLE = Duration.ofMinutes(10);

    /// Limits what calls with invalid credentials can cause.
    private static final int MAX_INTRODUCTIONS = 4;

    /// The decisions, and the fields of a head beside their texts.
    private static final int CALLER_BYTES = 8 * 1024;

    private final KeyFilters filters;
    private final KeySpaces spaces;
    private final KeptDecisions decisions;
    private final UnaryOperator<Request> front;
    private final LongSupplier nanoTime;
    private final Cache<CallHead, Caller> callers;
    private final Semaphore introductions = new Semaphore(MAX_INTRODUCTIONS);

    /// What a caller may do in its namespace.
    ///
    /// @param keys null if there is no permit
    /// @param permits by verb; the others are left to the filters
    /// @param client the caller's program
    record Rights(
            @Nullable NamespaceKeys keys,
            Map<String, KeptDecisions.Permit> permits,
            String client,
            long nanos) {
        /// Whether each of these rights has a permit, which may have ended.
        boolean cover(List<KeyRight> needed) {
            for (KeyRight each : needed) {
                if (!permits.containsKey(each.verb())) {
                    return false;
                }
            }
            return true;
        }

        boolean hold(List<KeyRight> needed) {
            for (KeyRight each : needed) {
                KeptDecisions.Permit permit = permits.get(each.verb());
                if (permit == null || !permit.holds()) {
                    return false;
                }
            }
            return keys != null && !keys.isEnded();
        }
    }

    /// @param front does to a request what the port does before the filters
    KnownCallers(
            KeyFilters filters,
            KeySpaces spaces,
            KeptDecisions decisions,
            UnaryOperator<Request> front,
            SpaceContext context) {
        this.filters = filters;
        this.spaces = spaces;
        this.decisions = decisions;
        this.front = front;
        this.nanoTime = context.nanoTime();
        this.callers =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .maximumWeight(context.store().memory().totalBytes() / 32)
                        .<CallHead, Caller>weigher((head, _) ->
                                CALLER_BYTES
                                        + head.fields().stream()
                                                .mapToInt(each ->
                                                        each.name().length()
                                                                + each.value().length())
                                                .sum())
                        .expireAfterWrite(IDLE)
                        .build();
    }

    /// @return null if the caller is not known yet, or has no permit
    @Nullable Caller find(CallHead head) {
        Caller known = callers.getIfPresent(head);
        if (known == null) {
            introduce(head);
            return null;
        }
        Rights rights = known.rights;
        if (nanoTime.getAsLong() - rights.nanos() >= RENEWAL_NANOS) {
            var _ = known.renew();
        }
        return rights.permits().isEmpty() ? null : known;
    }

    private void introduce(CallHead head) {
        if (decisions.canDecide() && introductions.tryAcquire()) {
            Thread.startVirtualThread(() -> {
                try {
                    decide(head, VERBS)
                            .ifPresent(rights -> callers.put(head, new Caller(head, rights)));
                } finally {
                    introductions.release();
                }
            });
        }
    }

    /// @return empty without valid credentials
    private Optional<Rights> decide(CallHead head, List<KeyRight> verbs) {
        long nanos = nanoTime.getAsLong();
        Request received = front.apply(head.request("/etcdserverpb.KV/Txn", "a gRPC call"));
        EtcdLogin login = EtcdLogin.of(received);
        Request request = login.applyTo(received);
        Map<String, KeptDecisions.Permit> permits = new HashMap<>();
        String client = WriteAuthor.clientOf(request.header("user-agent"));
        try {
            Optional<User> user = filters.identify(request);
            if (user.isEmpty()) {
                return Optional.empty();
            }
            String namespace = login.namespaceOf(received, user);
            for (KeyRight verb :
                    NameRules.dnsLabel(namespace).isEmpty() ? verbs : List.<KeyRight>of()) {
                decisions
                        .decide(request, verb.info(request.path(), namespace, false))
                        .ifPresent(permit -> permits.put(verb.verb(), permit));
            }
            return Optional.of(
                    new Rights(
                            permits.isEmpty() ? null : spaces.with(namespace, keys -> keys),
                            permits,
                            client,
                            nanos));
        } catch (StoreException | ApiException leftToTheFilters) {
            return Optional.of(new Rights(null, Map.of(), client, nanos));
        }
    }

    /// The calls with one head.
    final class Caller {
        private final CallHead head;
        private final Set<String> usedVerbs = ConcurrentHashMap.newKeySet();
        private volatile Rights rights;
        private CompletableFuture<?> renewal = CompletableFuture.completedFuture(true);

        private Caller(CallHead head, Rights rights) {
            this.head = head;
            this.rights = rights;
        }

        Rights rights() {
            return rights;
        }

        /// Records the verbs of a call, because a renewal decides only about verbs in use.
        void note(List<KeyRight> needed) {
            for (KeyRight each : needed) {
                usedVerbs.add(each.verb());
            }
        }

        /// Returns all verbs for a caller without permits, because its calls are not recorded.
        private List<KeyRight> verbs() {
            return rights.permits().isEmpty() || usedVerbs.isEmpty()
                    ? VERBS
                    : VERBS.stream().filter(each -> usedVerbs.contains(each.verb())).toList();
        }

        /// Decides again, unless that is under way or would have to wait for the store.
        synchronized CompletableFuture<?> renew() {
            if (renewal.isDone() && decisions.canDecide()) {
                renewal =
                        CompletableFuture.runAsync(
                                () ->
                                        decide(head, verbs())
                                                .ifPresentOrElse(
                                                        decided -> {
                                                            rights = decided;
                                                            callers.put(head, this);
                                                        },
                                                        () -> callers.invalidate(head)),
                                Thread::startVirtualThread);
            }
            return renewal;
        }
    }
}
