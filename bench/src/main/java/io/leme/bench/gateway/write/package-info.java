/// The scenarios with the writes of real clients: large pods in protobuf, patches of their status,
/// and server-side apply. [FirstCreatesRun] measures new servers, and [LargeObjectRun] warm ones.
@NullMarked
package io.leme.bench.gateway.write;

import org.jspecify.annotations.NullMarked;
