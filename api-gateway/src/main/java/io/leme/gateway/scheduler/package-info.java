/// Not written yet.
@NullMarked
package io.leme.gateway.scheduler;

import org.jspecify.annotations.NullMarked;
