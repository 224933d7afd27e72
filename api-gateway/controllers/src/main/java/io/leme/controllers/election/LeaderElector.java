package io.leme.controllers.election;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.lifecycle.Waiting;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a component on one machine at a time, by client-go's leader election with the default
/// durations of kube-controller-manager.
///
/// A candidate takes the lease when it has seen no change for the lease's duration, by its own
/// monotonic clock. The holder's term ends earlier, [#RENEW_DEADLINE] after the start of its last
/// successful renewal. Each request of the component checks that deadline, so a renewal that hangs
/// or a paused process can't extend a term.
public final class LeaderElector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElector.class);
    private static final NamespacedName LEASE =
            new NamespacedName("kube-system", "leme-controllers");
    private static final String FIELD_MANAGER = "leme";
    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(2);

    /// Bounds the stop of a machine whose store has no quorum.
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(2);

    private final ControllerContext context;
    private final String identity;
    private final LongSupplier nanoTime;
    private final Consumer<ControllerContext> component;
    private final ApiClient client;

    /// Starts the component on another thread, because its informers may need longer than a term.
    private final Controller starter;

    private final AtomicReference<@Nullable Term> unstarted = new AtomicReference<>();
    private volatile @Nullable Term term;
    private Observation seen = new Observation(0, "", 0);
    private boolean failing;

    private record Observation(long resourceVersion, String holder, long expiryNanos) {}

    /// @param context with which the candidacy ends
    /// @param identity unique among running processes. A process with the identity of a killed
    ///   holder continues at once.
    /// @param component builds the component for each term
    public LeaderElector(
            ControllerContext context,
            String identity,
            LongSupplier nanoTime,
            Consumer<ControllerContext> component) {
        this.context = context;
        this.identity = identity;
        this.nanoTime = nanoTime;
        this.component = component;
        // The lease is released when `context` already refuses requests.
        ControllerContext own = context.newComponent(FIELD_MANAGER);
        context.onStop(own::close);
        this.client = own.administrator("system:leme:leader-election");
        this.starter = context.controller("leader-election", 1, _ -> startComponent());
    }

    /// Makes the first attempt, and the further ones in the background.
    ///
    /// @return whether this process leads now
    public boolean start() {
        tryAcquireOrRenew();
        context.onStop(
                PeriodicTask.start("leader-election", RETRY_PERIOD, this::tryAcquireOrRenew)
                        ::close);
        context.onStop(this::resign);
        return term != null;
    }

    synchronized void tryAcquireOrRenew() {
        if (context.isStopped()) {
            return;
        }
        long began = nanoTime.getAsLong();
        boolean holds = tryClaim();
        Term current = term;
        if (current != null && holds) {
            current.extend(began);
        }
        if (current != null && (current.running.isStopped() || !seen.holder.equals(identity))) {
            LOG.warn("The controllers stop here, because their lease was not renewed in time");
            endTerm();
        }
        if (holds && term == null) {
            LOG.info("The controllers run on this machine");
            term = new Term(began);
            unstarted.set(term);
            starter.enqueue(LEASE);
        }
    }

    private boolean tryClaim() {
        try {
            // A deleted lease stays with its last holder, which may still be working.
            Optional<KubeObject> lease = client.find(ApiKind.LEASE, LEASE);
            lease.ifPresent(this::observe);
            boolean available =
                    seen.holder.isEmpty()
                            || seen.holder.equals(identity)
                            || nanoTime.getAsLong() - seen.expiryNanos >= 0;
            if (available) {
                observe(lease.map(old -> client.update(old, this::claim)).orElseGet(this::create));
            }
            failing = false;
            return available;
        } catch (ApiException e) {
            if (!failing && !e.is(StatusReason.CONFLICT) && !e.is(StatusReason.ALREADY_EXISTS)) {
                LOG.warn("Can't use the lease {}, will retry: {}", LEASE, e.getMessage());
                failing = true;
            }
            return false;
        }
    }

    private void observe(KubeObject lease) {
        if (lease.resourceVersion() == seen.resourceVersion) {
            return;
        }
        String holder = Standby.holder(lease);
        if (!holder.isEmpty() && !holder.equals(seen.holder) && !holder.equals(identity)) {
            LOG.info("The controllers run on {}", holder);
        }
        var duration = Duration.ofSeconds(lease.spec().path("leaseDurationSeconds").asInt());
        seen =
                new Observation(
                        lease.resourceVersion(), holder, nanoTime.getAsLong() + duration.toNanos());
    }

    private KubeObject create() {
        ObjectNode lease = ApiKind.LEASE.newObject(LEASE.namespace(), LEASE.name());
        claim(lease);
        return client.create(ApiKind.LEASE, lease);
    }

    private void claim(ObjectNode lease) {
        String now = KubernetesTime.microseconds(context.wallTime());
        ObjectNode spec = lease.withObjectProperty("spec");
        if (!spec.path("holderIdentity").asText().equals(identity)) {
            spec.put("holderIdentity", identity)
                    .put("acquireTime", now)
                    .put("leaseTransitions", spec.path("leaseTransitions").asInt(-1) + 1);
        }
        spec.put("leaseDurationSeconds", LEASE_DURATION.toSeconds()).put("renewTime", now);
    }

    private void startComponent() {
        Term next = unstarted.getAndSet(null);
        if (next != null) {
            // The informers of an earlier term may lack the last writes of another holder.
            next.running.listAgain();
            next.running.run(component);
        }
    }

    private void endTerm() {
        Term ended = term;
        term = null;
        if (ended != null) {
            ended.running.close();
        }
    }

    private void resign() {
        endTerm();
        Waiting.unlessInterrupted(
                () -> Thread.startVirtualThread(this::release).join(RELEASE_WAIT));
    }

    synchronized void release() {
        endTerm();
        if (!seen.holder.equals(identity)) {
            return;
        }
        try {
            client.find(ApiKind.LEASE, LEASE)
                    .filter(lease -> Standby.holder(lease).equals(identity))
                    .ifPresent(lease ->
                            client.update(
                                    lease,
                                    free -> free.withObject("/spec").put("holderIdentity", "")));
        } catch (ApiException e) {
            LOG.info("The lease {} is left to expire: {}", LEASE, e.getMessage());
        }
    }

    /// An uninterrupted time as the holder. It stays over once its deadline has passed, so that no
    /// controller goes on counting a time in which it could not see the cluster.
    private final class Term {
        private final ControllerContext running;
        private long renewedNanos;

        Term(long renewedNanos) {
            this.renewedNanos = renewedNanos;
            this.running = context.newComponent(FIELD_MANAGER, this::isOver);
        }

        synchronized boolean isOver() {
            return nanoTime.getAsLong() - renewedNanos >= RENEW_DEADLINE.toNanos();
        }

        synchronized void extend(long fromNanos) {
            if (!isOver()) {
                renewedNanos = fromNanos;
            }
        }
    }
}
