package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the events of a component one by one, so that they take little from its other work. As in
/// client-go, a repeated event raises the count of the first, and a source may write 25 events
/// about an object at once and then one in five minutes.
///
/// Threads: any.
final class EventSink {
    private static final Logger LOG = LoggerFactory.getLogger(EventSink.class);
    private static final int MAX_WAITING = 1000;
    private static final int MAX_REMEMBERED = 4096;
    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);

    private final ClusterClock clock;
    private final RandomGenerator random;
    private final WorkQueue<Occurrence> queue;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong recorded = new AtomicLong();

    /// These two are used by the one worker of the queue.
    private final SequencedMap<Event, Written> written = new LinkedHashMap<>();

    /// When each subject has its whole burst again.
    private final SequencedMap<Subject, MonotonicTime> refilled = new LinkedHashMap<>();

    /// The number in the name of the last event, also used by that worker. It only rises, so that
    /// events of the same instant get different names.
    private long lastNameNanos;

    /// The occurrences up to this number are from before the last reset of the cluster.
    private long outdated;

    /// Who reports about which object.
    record Subject(String source, String host, OwnerReference object, String namespace) {}

    record Event(Subject subject, String fieldPath, String type, String reason, String message) {}

    private record Occurrence(long number, Event event, Instant time, ApiClient client) {}

    private record Written(NamespacedName name, int count) {}

    EventSink(ClusterClock clock, RandomGenerator random, ComponentPause pause) {
        this.clock = clock;
        this.random = random;
        this.queue =
                new WorkQueue<>(
                        QueueThreads.inCluster("events", clock),
                        1,
                        ExponentialBackoff.upTo(REFILL),
                        occurrence -> {
                            pause.run(() -> write(occurrence));
                            return true;
                        });
    }

    void add(Event event, ApiClient client) {
        if (waiting.get() < MAX_WAITING) {
            waiting.incrementAndGet();
            queue.add(new Occurrence(recorded.incrementAndGet(), event, clock.instant(), client));
        }
    }

    /// Drops the events that wait, and the memory of those that were written. Called in a pause.
    void forget() {
        outdated = recorded.get();
        written.clear();
        refilled.clear();
    }

    void close() {
        queue.close();
    }

    /// An event that can't be written is not retried.
    private void write(Occurrence occurrence) {
        waiting.decrementAndGet();
        try {
            if (occurrence.number() > outdated && isWithinRate(occurrence)) {
                Written before = written.get(occurrence.event());
                Written after = before == null ? create(occurrence, 1) : repeat(occurrence, before);
                remember(written, occurrence.event(), after);
            }
        } catch (ApiException refused) {
            LOG.debug("An event was dropped: {}", refused.getMessage());
        } catch (RuntimeException broken) {
            LOG.warn("An event was dropped.", broken);
        }
    }

    private boolean isWithinRate(Occurrence occurrence) {
        MonotonicTime now = clock.timers().now();
        MonotonicTime full = refilled.getOrDefault(occurrence.event().subject(), now);
        MonotonicTime next = (full.isAfter(now) ? full : now).plus(REFILL);
        if (next.isAfter(now.plus(REFILL.multipliedBy(BURST)))) {
            return false;
        }
        remember(refilled, occurrence.event().subject(), next);
        return true;
    }

    private static <K, V> void remember(SequencedMap<K, V> recent, K key, V value) {
        recent.putLast(key, value);
        if (recent.size() > MAX_REMEMBERED) {
            recent.pollFirstEntry();
        }
    }

    private Written repeat(Occurrence occurrence, Written before) {
        int count = before.count() + 1;
        ObjectNode patch = JsonNodeFactory.instance.objectNode().put("count", count);
        patch.put("lastTimestamp", KubernetesTime.seconds(occurrence.time()));
        try {
            ApiClient client = occurrence.client();
            client.send(
                    new ApiRequest.Patch(
                            ApiKind.EVENT, before.name(), "", PatchType.MERGE_PATCH, patch));
            return new Written(before.name(), count);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return create(occurrence, count);
        }
    }

    private Written create(Occurrence occurrence, int count) {
        Event event = occurrence.event();
        Subject subject = event.subject();
        Instant time = occurrence.time();
        String namespace = subject.namespace().isEmpty() ? "default" : subject.namespace();
        long nanos = ChronoUnit.MICROS.between(Instant.EPOCH, time) * 1000 + random.nextInt(1000);
        lastNameNanos = Math.max(nanos, lastNameNanos + 1);
        ObjectNode object =
                ApiKind.EVENT.newObject(
                        namespace, subject.object().name() + "." + Long.toHexString(lastNameNanos));
        object.putObject("involvedObject")
                .put("kind", subject.object().kind())
                .put("namespace", subject.namespace())
                .put("name", subject.object().name())
                .put("uid", subject.object().uid())
                .put("apiVersion", subject.object().apiVersion())
                .put("fieldPath", event.fieldPath());
        object.put("reason", event.reason()).put("message", event.message());
        object.putObject("source").put("component", subject.source()).put("host", subject.host());
        object.put("firstTimestamp", KubernetesTime.seconds(time))
                .put("lastTimestamp", KubernetesTime.seconds(time))
                .put("count", count)
                .put("type", event.type())
                .put("reportingComponent", subject.source())
                .put("reportingInstance", subject.host());
        return new Written(occurrence.client().create(ApiKind.EVENT, object).key(), count);
    }
}
