package io.leme.controllers.owner;

import io.leme.controllers.informer.Controller;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The durations that the sync of one key counts from timestamps. They run on the monotonic clock
/// from the first sync that asks for them, as long as each sync does.
public record Deadlines(Controller controller, NamespacedName key) {
    /// The monotonic time of a timestamp in an object.
    public MonotonicTime timeOf(KubeObject object, Instant timestamp) {
        return controller.since(key, object.uid(), timestamp);
    }

    /// If not, the key is synced again at that time.
    public boolean hasCome(MonotonicTime time) {
        return controller.dueOrRequeue(key, time);
    }

    /// If not, the key is synced again when it has.
    public boolean hasElapsed(KubeObject object, Instant since, Duration time) {
        return hasCome(timeOf(object, since).plus(time));
    }

    /// The pods that have been ready for the `minReadySeconds` of their owner.
    public List<KubeObject> available(KubeObject owner, List<KubeObject> pods) {
        Duration minimum = Duration.ofSeconds(owner.spec().path("minReadySeconds").asInt());
        return pods.stream().filter(pod -> hasBeenReady(pod, minimum)).toList();
    }

    private boolean hasBeenReady(KubeObject pod, Duration time) {
        Condition ready = pod.asPod().ready();
        return ready.isTrue()
                && (time.isZero()
                        || ready.since().filter(since -> hasElapsed(pod, since, time)).isPresent());
    }
}
