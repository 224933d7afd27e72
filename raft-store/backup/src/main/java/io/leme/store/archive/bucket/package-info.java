/// Where an archive is kept: a [io.leme.store.archive.bucket.Bucket] of named objects, in a folder
/// or in S3. It knows nothing of what the objects hold.
@NullMarked
package io.leme.store.archive.bucket;

import org.jspecify.annotations.NullMarked;
