package io.leme.simulation.controller.daemonset;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Spaces the deletions of one set's failed pods on each node, so that a kubelet that rejects the
/// pod does not cause a hot loop. It starts anew with each generation of the set.
///
/// Threads: the one that syncs the set.
final class FailedPodBackoff {
    private static final Backoff PAUSES =
            new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

    private final Map<String, Deletion> lastByNode = new HashMap<>();
    private String generation = "";

    private record Deletion(Instant time, int number) {}

    /// Forgets the failures of other generations, and those that are long past.
    void expire(KubeObject set, Instant now) {
        String present = set.uid() + "/" + set.generation();
        if (!present.equals(generation)) {
            generation = present;
            lastByNode.clear();
        }
        Instant oldest = now.minus(PAUSES.longest().multipliedBy(2));
        lastByNode.values().removeIf(deletion -> deletion.time().isBefore(oldest));
    }

    /// When the next failed pod on a node may be deleted.
    Instant notBefore(String node) {
        Deletion last = lastByNode.get(node);
        return last == null ? Instant.MIN : last.time().plus(PAUSES.after(last.number()));
    }

    void recordDeletion(String node, Instant now) {
        Deletion last = lastByNode.get(node);
        lastByNode.put(node, new Deletion(now, last == null ? 1 : last.number() + 1));
    }
}
