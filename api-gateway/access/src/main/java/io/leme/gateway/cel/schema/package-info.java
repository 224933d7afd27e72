/// OpenAPI schemas and JSON values as CEL expressions see them: types, field names, sizes and
/// values.
///
/// [io.leme.gateway.cel.schema.RuleSchema] is the view of a schema that all others use. Values that
/// its types can't describe are not accessible to expressions.
@NullMarked
package io.leme.gateway.cel.schema;

import org.jspecify.annotations.NullMarked;
