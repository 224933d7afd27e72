/// Built-in kinds with a strategy class of their own instead of an entry in the table of kinds:
/// config maps, secrets, events, leases, namespaces and service accounts.
@NullMarked
package io.leme.gateway.kind.core;

import org.jspecify.annotations.NullMarked;
