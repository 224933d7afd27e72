/// Resolves the Services that the gateway calls to a program on this machine, or to a simulated
/// webhook.
///
/// A *local port* is a port of a pod that an annotation sends to a loopback address. The annotation
/// is ignored unless an administrator set it, which admission records with an HMAC, the *seal*. So
/// it has no effect where a controller has copied it, or where a gateway without that admission has
/// stored it.
///
/// Nothing here has a thread or a listener; all is read from the informers when it is asked for.
@NullMarked
package io.leme.simulation.backend;

import org.jspecify.annotations.NullMarked;
