/// Plugins for certificate signing requests: who may approve and sign them, and for which subjects.
///
/// Called through the chain in `admission`.
@NullMarked
package io.leme.gateway.admission.certificate;

import org.jspecify.annotations.NullMarked;
