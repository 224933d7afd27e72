/// Not written yet.
@NullMarked
package io.leme.gateway.controller.endpoint;

import org.jspecify.annotations.NullMarked;
