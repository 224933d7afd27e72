/// The commands that need the source tree: build, test, check, dist, install and image, and the
/// training of AOT caches.
///
/// They run before Maven has built anything. The script `leme` compiles this package and the
/// command tree with plain javac into `target/launcher`, so both may use only the JDK.
@NullMarked
package io.leme.checkout;

import org.jspecify.annotations.NullMarked;
