/// The usage of one namespace, which one watch of the store, the *feed*, keeps up to date.
@NullMarked
package io.leme.gateway.keys.watch;

import org.jspecify.annotations.NullMarked;
