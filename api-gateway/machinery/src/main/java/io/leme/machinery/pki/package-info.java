/// Keys and certificates: reads and issues them, and maintains the generated ones on disk.
///
/// An *authority* issues certificates; an *identity* is a certificate with its private key; a
/// *profile* describes a certificate to issue (names and purpose).
///
/// Invariants: a private key is written with mode 0600 before its certificate, and both files
/// appear by rename, so a crash leaves nothing, or an unused key, or the complete pair. An identity
/// that has expired, expires soon or lacks a requested name is replaced under the same authority.
/// The authority itself is never replaced, because every client that trusts it would be locked out.
///
/// Certificates and signing requests are read, and chains are verified, by `io.leme.common.x509`.
@NullMarked
package io.leme.machinery.pki;

import org.jspecify.annotations.NullMarked;
