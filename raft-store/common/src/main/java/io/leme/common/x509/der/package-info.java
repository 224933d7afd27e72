/// Reads ASN.1 in the Distinguished Encoding Rules, as strictly as Go does.
///
/// Used by `x509` for certificates, and by the gateway's `pki` for signing requests.
@NullMarked
package io.leme.common.x509.der;

import org.jspecify.annotations.NullMarked;
