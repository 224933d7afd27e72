/// The parts of `leme top`: where its figures come from, and how they are laid out and drawn.
@NullMarked
package io.leme.launcher.terminal.top;

import org.jspecify.annotations.NullMarked;
