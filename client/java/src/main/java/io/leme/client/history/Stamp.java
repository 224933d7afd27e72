package io.leme.client.history;

import io.leme.client.kv.Author;
import java.time.Instant;

/// The time and author of a revision.
///
/// @param time in whole milliseconds, and never before that of an earlier revision
/// @param historyBytes bytes of history written up to and with the revision; only differences have
///   a meaning
/// @param storeUser the caller as the store has authenticated it: its user, else the common name of
///   its certificate, else empty
/// @param author what the caller has passed on
public record Stamp(Instant time, long historyBytes, String storeUser, Author author) {}
