/// TLS for the store and the gateway: certificates with their keys, how they are created and
/// presented, and the response to plain HTTP on a TLS port.
@NullMarked
package io.leme.common.tls;

import org.jspecify.annotations.NullMarked;
