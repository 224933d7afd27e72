/// The settings of authentication and authorization, as values.
///
/// Created by `config` from the command line, and read by `server`.
@NullMarked
package io.leme.gateway.config.access;

import org.jspecify.annotations.NullMarked;
