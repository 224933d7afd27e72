/// What stands behind the port of a Service. The gateway asks before it calls a webhook or an
/// aggregated API server, and a simulated cluster answers.
@NullMarked
package io.leme.machinery.backend;

import org.jspecify.annotations.NullMarked;
