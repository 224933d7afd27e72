/// Not written yet.
@NullMarked
package io.leme.gateway.controller.nodelifecycle;

import org.jspecify.annotations.NullMarked;
