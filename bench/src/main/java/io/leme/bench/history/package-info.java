/// `leme bench history`: writes a long history of pods, measures its size on disk and in memory,
/// and compares reads of the past with reads of the present.
@NullMarked
package io.leme.bench.history;

import org.jspecify.annotations.NullMarked;
