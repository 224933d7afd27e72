/// The metrics of a member under etcd's names, so that etcd's dashboards and alerts work.
///
/// Values are read from the components when Prometheus scrapes them. Only applied commands are
/// counted here, by the apply thread.
@NullMarked
package io.leme.store.server.metrics;

import org.jspecify.annotations.NullMarked;
