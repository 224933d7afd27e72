/// Cells of the tables that `kubectl get` prints: functions from an object to the text of a cell,
/// by the names that `kinds.txt` uses.
///
/// Words, order and placeholders such as `<none>` are those of the printers of Kubernetes. A cell
/// function never fails: an absent value, or one of another type, reads as empty.
@NullMarked
package io.leme.gateway.kind.cell;

import org.jspecify.annotations.NullMarked;
