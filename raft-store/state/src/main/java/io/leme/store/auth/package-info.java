/// Authentication and authorization, as in etcd: users, roles, permissions on key ranges, and
/// tokens.
///
/// An [io.leme.store.auth.AuthState] is an immutable value, which is equal on all members after the
/// same log entry. A change creates a new one, and [io.leme.store.auth.AuthTable] writes the
/// difference to the tables. Reads are checked against the state that they read. Commands are
/// checked when they arrive and again when they are applied, so that a change of permissions that
/// is earlier in the log takes effect. The *auth revision* counts the changes; as in etcd, enabling
/// authentication does not count.
///
/// Every member keeps simple tokens in memory and expires them by its own clock. JSON web tokens
/// are not stored.
@NullMarked
package io.leme.store.auth;

import org.jspecify.annotations.NullMarked;
