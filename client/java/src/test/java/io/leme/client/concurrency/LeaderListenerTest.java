package io.leme.client.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeaderListenerTest {
    private final List<String> leaders = new ArrayList<>();
    private final LeaderListener listener =
            new LeaderListener(
                    kv -> true,
                    leader ->
                            leaders.add(
                                    leader.map(kv -> kv.key() + "@" + kv.modRevision())
                                            .orElse("none")),
                    error -> {});

    @Test
    void eachLeaderAndProclamationOfABatchIsReportedOnce() {
        listener.onList(List.of(), 1);

        send(put("b", 2, 2), put("a", 3, 3), put("b", 2, 4), delete("b", 5), delete("a", 6));

        assertThat(leaders).containsExactly("none", "b@2", "b@4", "a@3", "none");
    }

    @Test
    void aCandidateThatIsDeletedWithTheLeaderNeverLeads() {
        listener.onList(List.of(kv("a", 2, 2), kv("b", 3, 3), kv("c", 4, 4)), 4);

        send(delete("a", 5), delete("b", 5));

        assertThat(leaders).containsExactly("a@2", "c@4");
    }

    @Test
    void aNewListIsReportedOnlyIfItHasAnotherLeader() {
        listener.onList(List.of(kv("a", 2, 2)), 2);
        listener.onList(List.of(kv("a", 2, 2), kv("b", 3, 3)), 3);
        listener.onList(List.of(kv("b", 3, 3)), 4);

        assertThat(leaders).containsExactly("a@2", "b@3");
    }

    private void send(WatchEvent... events) {
        long revision = events[events.length - 1].kv().modRevision();
        listener.onEvents(new WatchBatch(revision, revision, List.of(events)));
    }

    private static WatchEvent put(String key, long created, long revision) {
        return new WatchEvent(WatchEvent.Type.PUT, kv(key, created, revision), null);
    }

    private static WatchEvent delete(String key, long revision) {
        return new WatchEvent(WatchEvent.Type.DELETE, kv(key, 0, revision), null);
    }

    private static KeyValue kv(String key, long created, long revision) {
        return new KeyValue(ByteSequence.utf8(key), ByteSequence.empty(), created, revision, 1, 0);
    }
}
