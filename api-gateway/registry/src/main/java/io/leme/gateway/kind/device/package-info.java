/// The rules of the kinds of dynamic resource allocation that the tables can't describe.
@NullMarked
package io.leme.gateway.kind.device;

import org.jspecify.annotations.NullMarked;
