/** Learning as a node offers it: requests are read here, and adapters are put into words and figures. Read {@link dev.darm.node.learning.LearningDoor} first. */
@NullMarked
package dev.darm.node.learning;

import org.jspecify.annotations.NullMarked;
