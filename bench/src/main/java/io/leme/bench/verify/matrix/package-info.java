/// Measures what one member's fault costs the clients of a cluster of three.
///
/// A *cell* of the matrix is one fault on one *victim*, which leads or follows. Each client uses
/// the victim when the fault begins, and a cell passes only if its fault has taken effect. The calm
/// run is the control: without a fault, no member may react as if there were one.
@NullMarked
package io.leme.bench.verify.matrix;

import org.jspecify.annotations.NullMarked;
