/// Request rates and storage use of a Leme cluster, by prefix and client.
@NullMarked
package io.leme.client.top;

import org.jspecify.annotations.NullMarked;
