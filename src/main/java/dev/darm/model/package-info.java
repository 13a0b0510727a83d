/**
 * Text models: a prompt in, a completion out.
 *
 * <p>A fleet has any number of models ({@link dev.darm.model.ModelEntry}); where it has none, DARM infers by extraction and says so. The {@link
 * dev.darm.model.Router} gives each request to the cheapest that will do, within its {@link dev.darm.model.Budget}. A model is never trusted: what it says
 * passes the gate of whoever asked, and a server that is down, slow or garbled gives a {@link dev.darm.model.ModelFailed} with its kind, never a guess.
 *
 * <p>Realises the model tiers of DARM-ANN 3.0 §5.5, here called <em>grades</em>, for memory has tiers.
 *
 * <p>Read first: {@link dev.darm.model.TextModel}, then {@link dev.darm.model.Router}.
 */
@NullMarked
package dev.darm.model;

import org.jspecify.annotations.NullMarked;
