/// Collects results, and formats them as text tables, JSON lines and a self-contained HTML page.
@NullMarked
package io.leme.testbed.report;

import org.jspecify.annotations.NullMarked;
