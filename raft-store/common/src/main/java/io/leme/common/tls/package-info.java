/// What all TLS ports of the store and of the gateway do alike.
@NullMarked
package io.leme.common.tls;

import org.jspecify.annotations.NullMarked;
