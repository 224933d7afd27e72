/// Not written yet.
@NullMarked
package io.leme.gateway.controller.certificate;

import org.jspecify.annotations.NullMarked;
