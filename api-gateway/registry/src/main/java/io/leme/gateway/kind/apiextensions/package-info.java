/// The rules of custom resource definitions: their names, versions and conversion webhooks, and
/// whether their schemas are structural.
///
/// Called by `registry.kind`. The custom resources themselves are served by `registry.custom`.
@NullMarked
package io.leme.gateway.kind.apiextensions;

import org.jspecify.annotations.NullMarked;
