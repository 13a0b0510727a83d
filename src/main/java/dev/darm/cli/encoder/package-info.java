/**
 * The sentence encoder of a machine, a process of its own: the nodes on the machine ask it over loopback, so that none of
 * them holds a model ({@code docs/decisions/0027-sentence-vectors.md}). A language model in ONNX is served in the same way, by
 * {@link dev.darm.cli.encoder.ChatServer}.
 *
 * <p>Read first: {@link dev.darm.cli.encoder.SentenceModel}, then {@link dev.darm.cli.encoder.EncoderServer}.
 */
@NullMarked
package dev.darm.cli.encoder;

import org.jspecify.annotations.NullMarked;
