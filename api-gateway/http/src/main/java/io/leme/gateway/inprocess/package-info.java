/// Requests from within the process, as the simulated cluster sends them. They pass authorization
/// and admission like any other, but no port and no encoding. They are audited here, and so are the
/// writes of the gateway's own controllers.
@NullMarked
package io.leme.gateway.inprocess;

import org.jspecify.annotations.NullMarked;
