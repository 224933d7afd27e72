/// The rules of custom resource definitions: their names, versions and conversion webhooks, and
/// whether their schemas are structural.
///
/// The custom resources themselves are served by `kind.custom`.
@NullMarked
package io.leme.gateway.kind.apiextensions;

import org.jspecify.annotations.NullMarked;
