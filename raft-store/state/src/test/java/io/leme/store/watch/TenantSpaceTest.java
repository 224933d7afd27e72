package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.Event;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TenantSpaceTest {
    private static final long REVISION = 9;

    /// What the next reads of the offset find.
    private final Queue<Optional<Bytes>> reads = new ArrayDeque<>();

    private final TenantSpace space = new TenantSpace(Bytes.utf8("s/"), this::view);

    @Test
    void theOffsetIsReadOnceForAllEarlierEvents() {
        reads.add(offset("100"));

        assertThat(localLease(REVISION - 1)).isEqualTo(7);
        assertThat(localLease(REVISION)).isEqualTo(7);
    }

    @Test
    void aStoredLeaseIsNotShownWithoutAnOffset() {
        reads.add(Optional.empty());
        reads.add(offset("no number"));

        assertThat(localLease(REVISION)).isZero();
        assertThat(localLease(REVISION + 1)).isZero();
    }

    private long localLease(long revision) {
        var kv = new VersionedKeyValue(Bytes.utf8("s/k/a"), Bytes.EMPTY, 2, revision, 1, 107);
        return space.local(new Event(Event.Kind.PUT, kv, Optional.empty())).kv().lease();
    }

    private static Optional<Bytes> offset(String value) {
        return Optional.of(Bytes.utf8(value));
    }

    private ReadView view() {
        return (ReadView)
                Proxy.newProxyInstance(
                        ReadView.class.getClassLoader(),
                        new Class<?>[] {ReadView.class},
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "value" -> reads.remove();
                                    case "revision" -> REVISION;
                                    default -> null;
                                });
    }
}
