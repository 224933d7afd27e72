/// Authenticates the users of OpenID Connect issuers by their ID tokens.
///
/// The `--oidc-*` flags and each `jwt` of `--authentication-config` describe one issuer. Invariant:
/// no rule sees the claims of a token before its signature is verified.
///
/// Created by `server` and `server.access`.
@NullMarked
package io.leme.gateway.authn.openid;

import org.jspecify.annotations.NullMarked;
