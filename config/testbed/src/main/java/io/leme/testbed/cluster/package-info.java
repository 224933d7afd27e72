/// Starts the servers of benchmarks and their tests, and measures their processes.
///
/// [LocalCluster] runs the members of a store, and [LocalApiServer] runs `leme up` or `leme
/// gateway`. [ExternalApiServer] is any other API server. [LinkProxy] delays or cuts the
/// connections between them.
@NullMarked
package io.leme.testbed.cluster;

import org.jspecify.annotations.NullMarked;
