package dev.darm.learning;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import java.util.LinkedHashSet;
import java.util.List;

/** The ids of the claims behind the latest answers of this node that were called good. A crash loses those of the last seconds. */
final class ApprovedClaims {

    private static final String FILE = "approved";
    private static final int MOST = 1_024;

    private final AdapterShelf shelf;
    private final LinkedHashSet<Hash> claims;
    private boolean changed;

    ApprovedClaims(AdapterShelf shelf) {
        this.shelf = shelf;
        claims = new LinkedHashSet<>(
                shelf.noted(FILE, from -> from.list(ByteReader::hash)).orElse(List.of()));
    }

    void judged(List<Hash> ids, boolean good) {
        for (Hash id : ids) changed |= good ? claims.add(id) : claims.remove(id);
        while (claims.size() > MOST) claims.removeFirst();
    }

    List<Hash> all() {
        return List.copyOf(claims);
    }

    void save() {
        if (changed)
            shelf.note(FILE, new ByteWriter().list(all(), ByteWriter::hash).toBytes());
        changed = false;
    }
}
