/// Builds the chain of authorizers from `--authorization-mode` or `--authorization-config`.
@NullMarked
package io.leme.gateway.authz.config;

import org.jspecify.annotations.NullMarked;
