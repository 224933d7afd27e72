/// Sets up the process of `leme store`: its logging and the priority of its background threads.
@NullMarked
package io.leme.store.cli;

import org.jspecify.annotations.NullMarked;
