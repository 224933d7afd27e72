/// Metrics under etcd's names, so that its dashboards and alerts work; counters of gRPC calls as
/// go-grpc-prometheus has them; the log in JSON; and the stages of a call.
///
/// Metrics are read from the components at each scrape. Only events between scrapes, such as calls,
/// are counted when they happen.
///
/// *Stages* divide the time of a call. A put is *checked*, *queued* until it is part of an entry,
/// *replicated* (appended, and stored by a quorum), *applied* and *answered*. A range is *checked*,
/// *confirmed* (the read index is known and reached), *queued* for a thread, *read* and *answered*.
/// Pending requests record these times in their own fields. Stages are created from them only for
/// slow and traced calls.
@NullMarked
package io.leme.store.telemetry;

import org.jspecify.annotations.NullMarked;
