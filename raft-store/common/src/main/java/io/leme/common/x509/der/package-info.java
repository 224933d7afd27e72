/// Reads ASN.1 in the Distinguished Encoding Rules, as strictly as Go does.
@NullMarked
package io.leme.common.x509.der;

import org.jspecify.annotations.NullMarked;
