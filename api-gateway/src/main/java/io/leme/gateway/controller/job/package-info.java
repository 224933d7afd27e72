/// Not written yet.
@NullMarked
package io.leme.gateway.controller.job;

import org.jspecify.annotations.NullMarked;
