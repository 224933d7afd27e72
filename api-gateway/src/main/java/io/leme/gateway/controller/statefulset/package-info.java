/// Not written yet.
@NullMarked
package io.leme.gateway.controller.statefulset;

import org.jspecify.annotations.NullMarked;
