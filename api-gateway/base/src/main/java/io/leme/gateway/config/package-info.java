/// The settings of a gateway: what it allows and provides, and the files of its keys.
///
/// They are validated values with absolute paths.
@NullMarked
package io.leme.gateway.config;

import org.jspecify.annotations.NullMarked;
