/// Measures space usage by key prefix. Scans run in the background, in short steps, and only while
/// somebody asks for their results.
@NullMarked
package io.leme.store.service.space;

import org.jspecify.annotations.NullMarked;
