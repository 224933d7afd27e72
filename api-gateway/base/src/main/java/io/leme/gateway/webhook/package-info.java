/// Calls webhooks: external HTTPS servers that convert, change or refuse objects, or review tokens
/// and permissions.
///
/// A service is reached at the address that a [ServiceResolver] finds, and never by its name, which
/// the DNS of the machine may know as that of another cluster.
///
/// Threads: any; callers block.
@NullMarked
package io.leme.gateway.webhook;

import org.jspecify.annotations.NullMarked;
