/// Plugins for certificate signing requests: who may approve and sign them, and for which subjects.
@NullMarked
package io.leme.gateway.admission.certificate;

import org.jspecify.annotations.NullMarked;
