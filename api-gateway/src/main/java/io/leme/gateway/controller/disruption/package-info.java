/// Not written yet.
@NullMarked
package io.leme.gateway.controller.disruption;

import org.jspecify.annotations.NullMarked;
