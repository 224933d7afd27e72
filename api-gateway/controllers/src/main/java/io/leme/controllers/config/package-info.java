/// The settings of the controllers, and what they need of the gateway beside its API.
@NullMarked
package io.leme.controllers.config;

import org.jspecify.annotations.NullMarked;
