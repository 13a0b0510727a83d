/** Files of a machine as both nodes and commands handle them: the hash of a large one, and the words for a failure. */
@NullMarked
package dev.darm.node.files;

import org.jspecify.annotations.NullMarked;
