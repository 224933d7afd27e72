package io.leme.client.history;

import io.leme.client.watch.WatchEvent;
import org.jspecify.annotations.Nullable;

/// One change of one key.
///
/// @param stamp null if the revision has none
public record Change(Position position, WatchEvent event, @Nullable Stamp stamp) {}
