/// What the commands of `leme bench` share: common flags, and the files of their results.
@NullMarked
package io.leme.bench.run;

import org.jspecify.annotations.NullMarked;
