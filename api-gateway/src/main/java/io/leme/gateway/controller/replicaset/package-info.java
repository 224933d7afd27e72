/// Not written yet.
@NullMarked
package io.leme.gateway.controller.replicaset;

import org.jspecify.annotations.NullMarked;
