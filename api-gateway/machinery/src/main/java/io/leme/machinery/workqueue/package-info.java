/// The background work of controllers: the [WorkQueue] with its one retry rule, like client-go's
/// `util/workqueue`, and the [PeriodicTask] for work at fixed intervals.
@NullMarked
package io.leme.machinery.workqueue;

import org.jspecify.annotations.NullMarked;
