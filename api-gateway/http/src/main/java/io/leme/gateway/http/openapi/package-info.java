/// OpenAPI documents: `/openapi/v3` with an index and one document for each group version, and
/// `/openapi/v2` with everything in one document, for older clients.
///
/// `kubectl` reads them before it creates, applies, replaces or explains objects. From the PATCH
/// operation of a kind it learns whether the server validates fields and supports strategic merge
/// patches; the schemas are used for merging and explaining.
///
/// The documents are built from the resource catalog and from the schemas that also decode request
/// bodies, so they always describe what the gateway does. The build takes the descriptions from the
/// Java client of Kubernetes. The URL of a version 3 document contains a hash of its content, so
/// that clients can cache it forever.
@NullMarked
package io.leme.gateway.http.openapi;

import org.jspecify.annotations.NullMarked;
