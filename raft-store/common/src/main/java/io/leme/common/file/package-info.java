/// Writes files so that they survive a crash, and reloads those that operators replace.
@NullMarked
package io.leme.common.file;

import org.jspecify.annotations.NullMarked;
