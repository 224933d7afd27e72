/// Not written yet.
@NullMarked
package io.leme.gateway.controller.cronjob;

import org.jspecify.annotations.NullMarked;
