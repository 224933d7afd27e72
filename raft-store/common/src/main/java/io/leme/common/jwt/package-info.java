/// JSON Web Tokens: their compact form, and how they are signed and verified.
///
/// Invariant: the caller says by which algorithm a token is verified, never the token alone. The
/// store has one configured algorithm, as etcd has; the gateway accepts those that fit a key, as
/// Kubernetes does. Each checks the claims by its own rules.
@NullMarked
package io.leme.common.jwt;

import org.jspecify.annotations.NullMarked;
