/// `leme bench growth`: measures how the time of an operation changes from a size N to 10 N.
///
/// The size counts either *bystanders*, which the answer does not depend on, or *work*, which it
/// does.
@NullMarked
package io.leme.bench.growth;

import org.jspecify.annotations.NullMarked;
