/// Reports failures that no caller receives. Internal.
@NullMarked
package io.leme.client.grpc.log;

import org.jspecify.annotations.NullMarked;
