package io.leme.store.mvcc;

import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.Stamp;
import java.util.Optional;

/// An event with its place in its revision, and the stamp of that revision if it has one.
public record StampedEvent(Event event, long sub, Optional<Stamp> stamp) {}
