/// Reads certificates and verifies their chains by the rules of Go's `crypto/x509`, which are those
/// of etcd and Kubernetes. The JDK's rules differ in both directions: it checks neither the dates
/// nor the constraints of a root, and it accepts SHA-1 and a host name in the common name.
///
/// A *root* is a trusted certificate, whoever has signed it. The *leaf* is the certificate of the
/// other side, which may send *intermediates* with it.
///
/// Invariant: every decision reads the bytes of a certificate through
/// [io.leme.common.x509.ParsedCertificate]. The JDK's `X509Certificate` only carries them.
@NullMarked
package io.leme.common.x509;

import org.jspecify.annotations.NullMarked;
