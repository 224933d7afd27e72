package io.leme.store.mvcc;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The answer to a [ChangeQuery].
///
/// @param next the first position that was not looked at; null if there is none
/// @param scanned how many events were looked at
public record ChangePage(List<StampedEvent> changes, @Nullable EventPosition next, long scanned) {}
