/// What surrounds the API of a running gateway: the certificate files that its port follows, the
/// health checks that its parts add, and the first steps of its shutdown. `server` calls it.
@NullMarked
package io.leme.gateway.server.serving;

import org.jspecify.annotations.NullMarked;
