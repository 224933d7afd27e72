/// Not written yet.
@NullMarked
package io.leme.gateway.controller.deployment;

import org.jspecify.annotations.NullMarked;
