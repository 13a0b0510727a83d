package dev.darm.swarm;

import dev.darm.codec.Hash;

/**
 * News on a node's event stream, about once a minute: agents of its swarm were born, have worked or have ended.
 *
 * @param records the hash of what its log took of that since the news before
 */
public record SwarmChanged(Hash records) {}
