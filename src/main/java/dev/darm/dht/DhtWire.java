package dev.darm.dht;

import dev.darm.codec.WireTypes;
import dev.darm.dht.DhtMessage.Ask;
import dev.darm.dht.DhtMessage.Branches;
import dev.darm.dht.DhtMessage.Bundle;
import dev.darm.dht.DhtMessage.Copies;
import dev.darm.dht.DhtMessage.Mend;
import dev.darm.dht.DhtMessage.Offer;
import dev.darm.dht.DhtMessage.Pull;
import dev.darm.dht.DhtMessage.Read;
import dev.darm.dht.DhtMessage.Roll;
import dev.darm.dht.DhtMessage.Root;
import dev.darm.dht.DhtMessage.Seen;
import dev.darm.dht.DhtMessage.Taken;
import dev.darm.dht.DhtMessage.WantRoll;
import dev.darm.dht.DhtMessage.Write;
import dev.darm.dht.DhtMessage.Written;
import java.util.List;

/** The messages between the nodes of the hash table. */
public final class DhtWire implements WireTypes {

    @Override
    public int firstId() {
        return 1000;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                Dht.FromPeer.class,
                KeySpace.class,
                DhtEntry.class,
                PackedVector.class,
                Digests.class,
                Neighbour.class,
                Roll.class,
                WantRoll.class,
                Write.class,
                Written.class,
                Read.class,
                Seen.class,
                Branches.class,
                Mend.class,
                Ask.class,
                Root.class,
                Offer.class,
                Pull.class,
                Copies.class,
                Taken.class,
                Bundle.class);
    }
}
