/// Certificates, keys and revocation lists from PEM files, which are read again when they change.
///
/// The identity of a port is a key manager that checks its files at each handshake
/// ([io.leme.store.tls.ReloadingKeyManager]), as etcd does, so that a certificate is renewed by
/// replacing its files. Clients are admitted by a trust manager
/// ([io.leme.store.tls.RestrictedTrustManager]), which requires a chain that `x509` verifies,
/// without revoked certificates, and the configured name.
@NullMarked
package io.leme.store.tls;

import org.jspecify.annotations.NullMarked;
