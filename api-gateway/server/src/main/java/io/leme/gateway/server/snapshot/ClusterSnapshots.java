package io.leme.gateway.server.snapshot;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.http.Handler;
import io.leme.gateway.keys.space.KeyReset;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.memory.MemoryKind;
import io.leme.gateway.registry.memory.MemoryResource;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.gateway.storage.etcd.KeyJournal;
import io.leme.gateway.storage.etcd.KeyRestorer;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.workqueue.WorkGate;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The kind `ClusterSnapshot`, and the resets to its objects.
///
/// Threads: any. One save or reset runs at a time.
public final class ClusterSnapshots implements MemoryKind<Boolean>, AutoCloseable {
    static final GroupResource RESOURCE = new GroupResource(SIMULATION.group(), "clustersnapshots");

    private static final int MAX_SNAPSHOTS = 8;

    /// All snapshots together may take the memory budget divided by this.
    private static final int MEMORY_SHARE = 4;

    private static final Duration IDLE_WAIT = Duration.ofSeconds(5);
    private static final Duration IDLE_POLL = Duration.ofMillis(2);

    /// A sync may be waiting for a webhook, which has 30 seconds at most.
    private static final Duration PAUSE_WAIT = Duration.ofSeconds(35);

    private static final Duration DELIVERY_WAIT = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final ServerSettings settings;
    private final LemeClient client;
    private final CachedObjectStores caches;
    private final WorkGate gate;
    private final MemoryBudget memory;
    private final ResetParticipant participant;
    private final KeyReset applications;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Snapshot> snapshots = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private @Nullable KeyRestorer keys;

    /// @param client of the store, which must be the only one
    public ClusterSnapshots(
            ServerSettings settings,
            LemeClient client,
            CachedObjectStores caches,
            WorkGate gate,
            MemoryBudget memory,
            ResetParticipant participant,
            KeyReset applications,
            LongSupplier nanoTime) {
        this.applications = applications;
        this.nanoTime = nanoTime;
        this.settings = settings;
        this.client = client;
        this.caches = caches;
        this.gate = gate;
        this.memory = memory;
        this.participant = participant;
    }

    /// The resources of both kinds.
    public List<Resource> resources(InstantSource clock) {
        return List.of(
                new MemoryResource<>(this, clock, new SecureRandom()), new ResetResource(this));
    }

    /// Holds the requests of the port back during a reset.
    public Handler gated(Handler next) {
        return exchange -> {
            try {
                return gate.pass(() -> next.handle(exchange));
            } catch (InterruptedException e) {
                throw cancelled(e);
            }
        };
    }

    @Override
    public ResourceDefinition definition() {
        return MemoryResource.describe(RESOURCE.resource(), "ClusterSnapshot").build();
    }

    @Override
    public int maxObjects() {
        return MAX_SNAPSHOTS;
    }

    /// All specs are equal, so no update of a snapshot saves the cluster again.
    @Override
    public Boolean parse(StrictField spec) {
        if (spec.isPresent() && !(spec.value().isObject() && spec.value().isEmpty())) {
            spec.forbidden("a snapshot has no settings");
        }
        return true;
    }

    @Override
    public Running start(String name, Boolean spec) {
        if (!settings.api().activity().writable()) {
            throw ApiErrors.forbidden(RESOURCE, name, "the gateway is read-only");
        }
        return exclusively(() -> {
            gate.arm();
            OptionalLong idle = awaitIdle();
            long revision = idle.orElseGet(keys()::revision);
            ResetParticipant.Saved state = participant.save();
            if (!charge(state.bytes())) {
                var _ = charge(-state.bytes());
                throw memory.full(RESOURCE.resource());
            }
            var snapshot = new Snapshot(name, revision, idle.isPresent(), state);
            snapshots.put(name, snapshot);
            return snapshot;
        });
    }

    /// @return a revision after which no controller had anything left to do; empty if there was
    ///   none in time
    private OptionalLong awaitIdle() throws InterruptedException {
        var limit = new WaitLimit(IDLE_WAIT);
        do {
            if (isIdle()) {
                long revision = keys().revision();
                if (caches.awaitDelivered(revision, IDLE_WAIT)
                        && isIdle()
                        && keys().revision() == revision) {
                    return OptionalLong.of(revision);
                }
            }
            Thread.sleep(IDLE_POLL);
        } while (!limit.isOver());
        return OptionalLong.empty();
    }

    private boolean isIdle() {
        return gate.isIdle() && participant.isIdle();
    }

    /// @throws ApiException unless the cluster can be reset to a snapshot of this name
    void requireRestorable(String name) {
        var _ = restorable(name);
    }

    private Snapshot restorable(String name) {
        Snapshot snapshot = snapshots.get(name);
        if (snapshot == null) {
            throw ApiErrors.notFound(RESOURCE, name);
        }
        Optional<String> failure = snapshot.journal.failure();
        if (failure.isPresent()) {
            throw ApiErrors.conflict(RESOURCE, name, "the snapshot is lost: " + failure.get());
        }
        return snapshot;
    }

    /// The components are paused while the gate is open, because one of them may be waiting for a
    /// webhook that calls the API.
    KeyRestorer.Restored reset(String name) {
        return exclusively(() -> {
            Snapshot snapshot = restorable(name);
            if (!participant.pause(PAUSE_WAIT)) {
                throw ApiErrors.timeout("timed out pausing the controllers; nothing was reset");
            }
            try {
                return restore(snapshot);
            } finally {
                participant.resume();
            }
        });
    }

    private KeyRestorer.Restored restore(Snapshot snapshot) throws InterruptedException {
        long revision = 0;
        Set<String> uids = new HashSet<>(snapshot.uids);
        uids.addAll(applications.uids());
        gate.close();
        try {
            caches.expireForReset();
            KeyRestorer.Restored restored =
                    keys().restore(
                                    snapshot.journal,
                                    (key, saved) -> applications.prepare(uids, key, saved));
            applications.finish();
            revision = restored.revision();
            snapshot.state.restore().run();
            if (!caches.awaitDelivered(revision, DELIVERY_WAIT)) {
                throw ApiErrors.timeout("the caches do not show the saved state yet; reset again");
            }
            return restored;
        } finally {
            gate.open(revision);
        }
    }

    private <T> T exclusively(ScopedValue.CallableOp<T, InterruptedException> work) {
        lock.lock();
        try {
            return work.call();
        } catch (InterruptedException e) {
            throw cancelled(e);
        } catch (StorageFailure failure) {
            throw new ApiException(
                    ApiErrors.internal(
                                    "the cluster was not saved or reset completely: "
                                            + failure.text())
                            .status(),
                    failure);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        snapshots.values().forEach(each -> each.journal.close());
    }

    private KeyRestorer keys() {
        if (keys == null) {
            keys =
                    new KeyRestorer(
                            client,
                            settings.store().prefix(),
                            applications.root(),
                            settings.storage().eventTtl(),
                            nanoTime);
        }
        return keys;
    }

    /// @return whether the snapshots are within their share of the memory
    private boolean charge(long growth) {
        memory.addResident(growth);
        return bytes.addAndGet(growth) <= memory.totalBytes() / MEMORY_SHARE;
    }

    private static ApiException cancelled(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ApiException(ApiErrors.timeout("the request was cancelled").status(), cause);
    }

    private final class Snapshot implements Running {
        private final String name;
        private final long revision;
        private final boolean idle;
        private final ResetParticipant.Saved state;
        private final KeyJournal journal;
        private final List<String> uids = applications.uids();

        Snapshot(String name, long revision, boolean idle, ResetParticipant.Saved state) {
            this.name = name;
            this.revision = revision;
            this.idle = idle;
            this.state = state;
            this.journal = keys().save(revision, ClusterSnapshots.this::charge);
        }

        @Override
        public ObjectNode status() {
            ObjectNode status =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("revision", revision)
                            .put("idle", idle)
                            .put("changedObjects", journal.size())
                            .put("bytes", journal.bytes() + state.bytes());
            journal.failure().ifPresent(why -> status.put("lost", why));
            return status;
        }

        @Override
        public void stop() {
            snapshots.remove(name, this);
            journal.close();
            var _ = charge(-state.bytes());
        }
    }

    /// The kind `ClusterReset`. Creating one resets the cluster to the snapshot of its name. Like a
    /// review, it is answered and not kept.
    private static final class ResetResource implements Resource {
        private final ResourceDefinition definition =
                MemoryResource.describe("clusterresets", "ClusterReset").verbs("create").build();

        private final ClusterSnapshots snapshots;

        ResetResource(ClusterSnapshots snapshots) {
            this.snapshots = snapshots;
        }

        @Override
        public ResourceDefinition definition() {
            return definition;
        }

        @Override
        public ApiObject create(
                RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
            List<FieldError> errors = new ArrayList<>();
            var root = new StrictField("", object, errors::add);
            root.only("apiVersion", "kind", "metadata");
            StrictField field = root.at("metadata").at("name");
            String name = field.text();
            if (name.isEmpty()) {
                field.required("the name of a ClusterSnapshot");
            }
            if (!errors.isEmpty()) {
                throw ApiErrors.invalid(definition.kind().groupKind(), name, errors);
            }
            if (options.dryRun()) {
                snapshots.requireRestorable(name);
            } else {
                KeyRestorer.Restored restored = snapshots.reset(name);
                object.putObject("status")
                        .put("revision", restored.revision())
                        .put("changedObjects", restored.keys());
            }
            return ApiObject.own(object, 0);
        }
    }
}
