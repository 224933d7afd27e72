/// The services of a member, in terms of the domain: reads and writes of keys, leases, users and
/// their permissions. There is no gRPC and no protobuf here.
///
/// Requests were checked by `rpc` before. Everything that needs a clock, randomness or a setting is
/// decided here, before a command is proposed.
///
/// Every method returns a future at once and may be called on an event loop. Futures fail with
/// [io.leme.store.error.StoreErrorException].
@NullMarked
package io.leme.store.service;

import org.jspecify.annotations.NullMarked;
