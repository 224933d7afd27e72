/// The authorization mode `Webhook`: an external server allows or denies actions.
///
/// Invariant: no failure allows an action, and none is cached.
@NullMarked
package io.leme.gateway.authz.webhook;

import org.jspecify.annotations.NullMarked;
