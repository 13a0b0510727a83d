package dev.darm.node;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.List;
import java.util.Optional;

/**
 * A node's signed answer to others that look for their cluster.
 *
 * @param node its name
 * @param address that others join it at, such as {@code akka://darm@10.0.0.1:25520}
 * @param members names of the members of its cluster, itself among them; empty while it is in none
 * @param founder the node that it leaves it to to begin a new cluster; see {@link Founding}
 * @param namesake a member in reach that has the name of who asked, and another address. Only who names itself is told, so earlier builds get the form that they know
 */
record Whereabouts(
        String node, Address address, List<String> members, Optional<String> founder, Optional<Address> namesake)
        implements Canonical {

    private static final int KIND = 0x80;
    private static final int VERSION = 1;
    private static final int WITH_NAMESAKE = 2;

    Whereabouts {
        members = List.copyOf(members);
    }

    Whereabouts(String node, Address address, List<String> members, Optional<String> founder) {
        this(node, address, members, founder, Optional.empty());
    }

    static Whereabouts read(ByteReader from) {
        int version = from.expect("whereabouts", KIND, VERSION, WITH_NAMESAKE);
        return new Whereabouts(
                from.text(),
                address(from),
                from.list(ByteReader::text),
                from.bool() ? Optional.of(from.text()) : Optional.empty(),
                version == WITH_NAMESAKE ? Optional.of(address(from)) : Optional.empty());
    }

    private static Address address(ByteReader from) {
        String text = from.text();
        scala.Option<Address> address = AddressFromURIString.unapply(text);
        if (address.isEmpty() || !address.get().hasGlobalScope())
            throw from.malformed("expected the address of a node, found " + text);
        return address.get();
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(namesake.isPresent() ? WITH_NAMESAKE : VERSION);
        to.text(node).text(address.toString()).list(members, ByteWriter::text);
        to.bool(founder.isPresent());
        founder.ifPresent(to::text);
        namesake.ifPresent(other -> to.text(other.toString()));
    }

    boolean inCluster() {
        return !members.isEmpty();
    }
}
