/// Gives nodes their ranges of the pod network. No address is handed out twice, because it stays
/// reserved until the informer has seen the write.
@NullMarked
package io.leme.controllers.ipam;

import org.jspecify.annotations.NullMarked;
