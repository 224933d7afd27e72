/// The options of `leme gateway` about its connections, the limits of requests, its shutdown and
/// browsers, which `flag.RequestOptions` puts together.
@NullMarked
package io.leme.launcher.flag.serving;

import org.jspecify.annotations.NullMarked;
