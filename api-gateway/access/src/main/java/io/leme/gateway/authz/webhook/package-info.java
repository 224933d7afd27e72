/// The authorization mode `Webhook`: a server of others allows or denies actions.
///
/// Invariant: no failure allows an action, and none is cached. Created by `server.access`.
@NullMarked
package io.leme.gateway.authz.webhook;

import org.jspecify.annotations.NullMarked;
