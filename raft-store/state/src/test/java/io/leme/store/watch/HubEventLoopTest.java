package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HubEventLoopTest {
    private static final String OVERRUN = "start over";

    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    @AutoClose
    private final HubEventLoop mailbox =
            new HubEventLoop(
                    revisions -> revisions.forEach(each -> told.add("revision " + each.revision())),
                    () -> told.add(OVERRUN),
                    () -> {},
                    cause -> told.add("failed: " + cause));

    @Test
    void aRevisionThatIsLargerThanAllThatMayWaitIsDelivered() throws InterruptedException {
        mailbox.changed(List.of(revision(7, 100)));
        mailbox.start();

        assertThat(told.poll(2, TimeUnit.MINUTES)).isEqualTo("revision 7");
    }

    @Test
    void whoFallsFarBehindStartsOverOnce() throws InterruptedException {
        mailbox.changed(List.of(revision(7, 100)));
        mailbox.changed(List.of(revision(8, 1)));
        mailbox.changed(List.of(revision(9, 1)));
        mailbox.start();

        assertThat(told.poll(2, TimeUnit.MINUTES)).isEqualTo("revision 7");
        assertThat(told.poll(2, TimeUnit.MINUTES)).isEqualTo(OVERRUN);
        assertThat(told.poll()).isNull();
    }

    @Test
    void theCallerDeliversOnlyASmallRoundThatOvertakesNothing() {
        assertThat(mailbox.deliverHere(List.of(small(7)))).isTrue();
        assertThat(mailbox.deliverHere(List.of(revision(8, 1)))).isFalse();
        mailbox.changed(List.of(revision(8, 1)));
        assertThat(mailbox.deliverHere(List.of(small(9)))).isFalse();

        assertThat(told).containsExactly("revision 7");
    }

    @Test
    void theCallerDoesNotWaitForATaskThatRuns() throws InterruptedException {
        var end = new CompletableFuture<Void>();
        mailbox.run(() -> {
            told.add("running");
            end.join();
        });
        mailbox.start();
        assertThat(told.poll(2, TimeUnit.MINUTES)).isEqualTo("running");

        assertThat(mailbox.deliverHere(List.of(small(7)))).isFalse();
        end.complete(null);
    }

    private static RevisionEvents small(long revision) {
        var kv = new VersionedKeyValue(Bytes.utf8("k"), Bytes.EMPTY, revision, revision, 1, 0);
        return new RevisionEvents(
                revision, List.of(new Event(Event.Kind.PUT, kv, Optional.empty())));
    }

    private static RevisionEvents revision(long revision, int mebibytes) {
        VersionedKeyValue kv =
                new VersionedKeyValue(
                        Bytes.utf8("k"), Bytes.wrap(new byte[1 << 20]), revision, revision, 1, 0);
        Event event = new Event(Event.Kind.PUT, kv, Optional.empty());
        return new RevisionEvents(revision, Collections.nCopies(mebibytes, event));
    }
}
