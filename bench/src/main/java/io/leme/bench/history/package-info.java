/// `leme bench history`: writes a long history of pods into the store of a `leme up`, and measures
/// what it takes on disk and in memory, and what reading the past costs beside reading the present.
@NullMarked
package io.leme.bench.history;

import org.jspecify.annotations.NullMarked;
