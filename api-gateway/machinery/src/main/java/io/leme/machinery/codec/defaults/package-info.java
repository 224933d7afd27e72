/// The default values of the built-in kinds, from a table with one rule on each line.
@NullMarked
package io.leme.machinery.codec.defaults;

import org.jspecify.annotations.NullMarked;
