/// API discovery: the groups, versions, resources and verbs that the server offers.
///
/// Clients choose between the unaggregated documents (one for each group and version) and the
/// aggregated document in version `v2` or `v2beta1`. All are built from one resource catalog, and
/// again when the catalog changes. `/api` and `/apis` return the same format for the same `Accept`
/// header, because clients use the aggregated format only if both support it. An entity tag lets
/// clients revalidate their copy.
@NullMarked
package io.leme.gateway.http.discovery;

import org.jspecify.annotations.NullMarked;
