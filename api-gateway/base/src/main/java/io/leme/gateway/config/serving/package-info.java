/// The settings of the gateway's port, of the requests on it, and of its shutdown.
@NullMarked
package io.leme.gateway.config.serving;

import org.jspecify.annotations.NullMarked;
