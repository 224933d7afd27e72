/// Audit levels, and the annotations that any part of the gateway may add to the audit event of the
/// current request.
///
/// Written by authenticators, admission plugins and handlers. The gateway's `audit` package reads
/// it.
@NullMarked
package io.leme.machinery.audit;

import org.jspecify.annotations.NullMarked;
