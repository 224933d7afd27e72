/// Protobuf messages for which there are no generated classes.
@NullMarked
package io.leme.common.protobuf;

import org.jspecify.annotations.NullMarked;
