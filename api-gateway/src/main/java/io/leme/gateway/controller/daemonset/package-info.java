/// Not written yet.
@NullMarked
package io.leme.gateway.controller.daemonset;

import org.jspecify.annotations.NullMarked;
