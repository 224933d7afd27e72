/// Builds authenticators and authorizers from kube-apiserver's files: AuthenticationConfiguration,
/// AuthorizationConfiguration, and the kubeconfigs of webhooks. Reads its EncryptionConfiguration
/// too.
///
/// Invariants: a file takes effect as a whole or not at all. Unknown fields of a configuration are
/// errors, because a misspelled rule would not be enforced.
///
/// Called by `server`, at the start and then by one thread for each file. The commands in a
/// terminal read their kubeconfig with [ClientKubeconfig].
@NullMarked
package io.leme.gateway.server.access;

import org.jspecify.annotations.NullMarked;
