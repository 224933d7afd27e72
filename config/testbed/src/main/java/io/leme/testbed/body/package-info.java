/// Objects and requests as the clients of a cluster send them, cheap enough for a driver that
/// shares its processors with the server. A body is encoded once, as a [BodyTemplate], and each
/// request overwrites a few bytes in a copy of it. All pods come from [ReplicaSetPods].
@NullMarked
package io.leme.testbed.body;

import org.jspecify.annotations.NullMarked;
