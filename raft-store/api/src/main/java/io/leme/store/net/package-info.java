/// The Netty code that the client port and the transport between members share.
@NullMarked
package io.leme.store.net;

import org.jspecify.annotations.NullMarked;
