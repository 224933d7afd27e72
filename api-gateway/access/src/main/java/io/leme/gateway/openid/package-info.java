/// Authenticates the users of OpenID Connect issuers by their ID tokens.
///
/// The `--oidc-*` flags and each `jwt` of `--authentication-config` ([AuthenticationFile]) describe
/// one issuer. Invariant: no rule sees the claims of a token before its signature is verified.
@NullMarked
package io.leme.gateway.openid;

import org.jspecify.annotations.NullMarked;
