/// The names and bytes of an archive. They are frozen once released.
///
/// An archive holds one folder for each [io.leme.store.archive.format.Timeline], which is one
/// history of one cluster. Its objects are *pieces*: bases, segments and heads.
/// [io.leme.store.archive.format.Catalog] lists them, and [io.leme.store.archive.format.Pieces]
/// writes and reads them. Segments may overlap, and then hold equal entries.
@NullMarked
package io.leme.store.archive.format;

import org.jspecify.annotations.NullMarked;
