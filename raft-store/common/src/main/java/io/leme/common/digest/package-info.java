/// Message digests without checked exceptions.
@NullMarked
package io.leme.common.digest;

import org.jspecify.annotations.NullMarked;
