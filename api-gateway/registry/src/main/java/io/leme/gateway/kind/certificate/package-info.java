/// The rules of ClusterTrustBundle and PodCertificateRequest. They decide what is valid; admission
/// decides who may write it.
@NullMarked
package io.leme.gateway.kind.certificate;

import org.jspecify.annotations.NullMarked;
