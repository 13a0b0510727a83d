/**
 * The files of models and adapters: GGUF as llama.cpp and Ollama read it, and safetensors in the layout of Hugging Face's peft.
 *
 * <p>Words: <em>base</em> (a model that adapters change, named by the SHA-256 of its GGUF file), <em>example</em> (a claim of long-term memory, named by its
 * commitment and its block). Whatever is read here may be anybody's: a size is checked against the file before room is made for it, and every fault is an
 * {@link java.lang.IllegalArgumentException} that says what was expected.
 *
 * <p>Read {@link dev.darm.learning.file.AdapterFile} first.
 */
@NullMarked
package dev.darm.learning.file;

import org.jspecify.annotations.NullMarked;
