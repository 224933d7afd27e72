/// Writes large response bodies piece by piece, as JSON or YAML, and lets concurrent responses
/// share what they encode. The handlers of resources decide about the content.
@NullMarked
package io.leme.gateway.http.body;

import org.jspecify.annotations.NullMarked;
