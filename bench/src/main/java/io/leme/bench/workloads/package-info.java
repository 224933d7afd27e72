/// Measures how long Deployments take to become available on `leme up --nodes`.
@NullMarked
package io.leme.bench.workloads;

import org.jspecify.annotations.NullMarked;
