/// Calls webhooks: HTTPS servers of others that convert, change or refuse objects, or review tokens
/// and permissions.
///
/// Called by `admission.webhook`, `registry.custom`, `authn` and `authz.webhook`. Threads: any;
/// callers block.
@NullMarked
package io.leme.gateway.webhook;

import org.jspecify.annotations.NullMarked;
