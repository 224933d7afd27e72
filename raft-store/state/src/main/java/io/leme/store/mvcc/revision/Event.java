package io.leme.store.mvcc.revision;

import io.leme.store.command.VersionedKeyValue;
import java.util.Optional;

/// One change of one key. The `kv` of a deletion has only the key and the mod revision. `previous`
/// is the key-value before the event, if the key existed and that version is not compacted.
public record Event(Kind kind, VersionedKeyValue kv, Optional<VersionedKeyValue> previous) {
    public enum Kind {
        PUT,
        DELETE
    }
}
