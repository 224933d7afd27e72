/// What answers at the ports of simulated pods when the gateway calls a Service: a program on this
/// machine, or the simulation in the place of a webhook.
///
/// A *local port* is a port of a pod that an annotation sends to a loopback address. The annotation
/// counts only with its *seal*, which admission adds when an administrator sets it. So it has no
/// effect where a controller has copied it, or where a gateway without that admission has stored
/// it.
///
/// Nothing here has a thread or a listener; all is read from the informers when it is asked for.
@NullMarked
package io.leme.simulation.backend;

import org.jspecify.annotations.NullMarked;
