/// Not written yet.
@NullMarked
package io.leme.gateway.controller.volume;

import org.jspecify.annotations.NullMarked;
