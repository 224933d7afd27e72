/// Authentication: determines the user and groups of a request from its credentials.
///
/// *Credentials* are the client certificate and the bearer token of a request; a *user* is the
/// identity that they prove. An authenticator accepts credentials, finds none that it handles, or
/// refuses them. A request with only invalid credentials is refused and never treated as anonymous.
///
/// Invariants: every authenticated user is in the group `system:authenticated`. This package makes
/// no authorization decisions, and no message or log line contains a secret.
@NullMarked
package io.leme.gateway.authn;

import org.jspecify.annotations.NullMarked;
