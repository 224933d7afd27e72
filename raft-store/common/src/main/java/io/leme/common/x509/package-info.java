/// Reads certificates and verifies their chains by the rules of Go's `crypto/x509`, which are those
/// of etcd and Kubernetes. The JDK checks the signatures. Nothing is fetched from the network.
///
/// The JDK's PKIX validator can't be a step of this, because it refuses chains that Go accepts and
/// has no option against that. For example, it applies DNS constraints to the common name, which is
/// a user's name here. It also ignores the dates and constraints of a root, and its policy tree can
/// grow exponentially. The JDK's parser ignores a malformed extension unless it is critical, and
/// refuses an empty issuer, which Go reads. `GoComparisonTest` compares this package with Go.
///
/// A *root* is a trusted certificate, whoever has signed it. The *leaf* is the certificate of the
/// other side, which may send *intermediates* with it.
///
/// Invariant: every decision reads the bytes of a certificate through
/// [io.leme.common.x509.ParsedCertificate]. The JDK's `X509Certificate` only carries them.
@NullMarked
package io.leme.common.x509;

import org.jspecify.annotations.NullMarked;
