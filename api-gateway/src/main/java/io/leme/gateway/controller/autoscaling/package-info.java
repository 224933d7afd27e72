/// Not written yet.
@NullMarked
package io.leme.gateway.controller.autoscaling;

import org.jspecify.annotations.NullMarked;
