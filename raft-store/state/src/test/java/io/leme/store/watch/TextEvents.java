package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/// Events as a person reads them: `PUT a=1`, `DELETE a`, with `(was 0)` for the previous value.
final class TextEvents implements EventEncoder {
    /// A large event is encoded anew for each reader, and tests have hundreds of readers.
    private static final Map<EventField, byte[]> ENCODED =
            Collections.synchronizedMap(new WeakHashMap<>());

    @Override
    public byte[] encode(Event event, boolean withPrevious) {
        VersionedKeyValue kv = event.kv();
        String text =
                switch (event.kind()) {
                    case PUT -> "PUT " + kv.key() + "=" + kv.value().toUtf8();
                    case DELETE -> "DELETE " + kv.key();
                };
        if (withPrevious) {
            text +=
                    event.previous()
                            .map(VersionedKeyValue::value)
                            .map(Bytes::toUtf8)
                            .map(value -> " (was " + value + ")")
                            .orElse("");
        }
        return (text + " @" + kv.modRevision()).getBytes(StandardCharsets.UTF_8);
    }

    static String read(List<byte[]> encoded) {
        return encoded.stream()
                .map(event -> new String(event, StandardCharsets.UTF_8))
                .collect(Collectors.joining("; "));
    }

    static List<byte[]> encoded(EventBatch batch) {
        return batch.fields().stream()
                .map(field -> ENCODED.computeIfAbsent(field, EventField::bytes))
                .toList();
    }
}
