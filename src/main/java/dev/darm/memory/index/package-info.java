/**
 * Finding the nearest vectors.
 *
 * <p>Words: a <em>key</em> names a vector, the <em>cosine</em> of two vectors is their likeness, a <em>match</em> is a key
 * with its cosine. Invariants: results are sorted by cosine, equal cosines by key, so that two nodes with the same
 * vectors answer the same; nothing here reads a clock, and what is random has a fixed seed. Realises the
 * nearest-neighbour searches of DARM-ANN 6.0 §3, §4 and §7, by scans and by approximate indexes.
 *
 * <p>Read first: {@link dev.darm.memory.index.VectorScan}, {@link dev.darm.memory.index.IndexKind}.
 */
@NullMarked
package dev.darm.memory.index;

import org.jspecify.annotations.NullMarked;
