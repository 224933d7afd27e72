/// What commands and logs say about failed connections.
@NullMarked
package io.leme.common.net;

import org.jspecify.annotations.NullMarked;
