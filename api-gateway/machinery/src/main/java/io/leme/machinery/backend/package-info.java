/// The destinations of Service ports. The gateway looks one up before it calls a webhook or an
/// aggregated API server; a simulated cluster implements the lookup.
@NullMarked
package io.leme.machinery.backend;

import org.jspecify.annotations.NullMarked;
