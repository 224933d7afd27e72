/// The data sources, layout and screen of `leme top`.
@NullMarked
package io.leme.launcher.terminal.top;

import org.jspecify.annotations.NullMarked;
