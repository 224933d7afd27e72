/// Starts the controllers and the scheduler. They are clients of the API, and know nothing of the
/// simulation, so no stand-in can act on a cluster of real nodes.
@NullMarked
package io.leme.controllers;

import org.jspecify.annotations.NullMarked;
