package dev.darm.dht;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that this node asks for most and does not own. It keeps a further copy of each, a <em>guest</em>, and searches that, so that the
 * owners only compare digests. A guest counts for no quorum.
 */
final class HotKeys {

    private static final int MOST_GUESTS = 64;

    private final DhtHost host;
    private final int[] finds = new int[KeySpace.KEYS];
    private final @Nullable Shelf[] guests = new Shelf[KeySpace.KEYS];

    HotKeys(DhtHost host) {
        this.host = host;
    }

    void asked(int key) {
        finds[key]++;
    }

    @Nullable
    Shelf guest(int key) {
        Shelf guest = guests[key];
        return guest != null && host.isOn(guest) ? guest : null;
    }

    /** Makes the guest of that key, if any, a shelf like others. */
    void dismiss(int key) {
        guests[key] = null;
    }

    /** Chooses the guests by the finds since the last time. Returns the keys that have one now, or had. */
    BitSet choose() {
        List<String> devices = List.copyOf(host.roster.devicesOf(host.self));
        Shortlist hottest = new Shortlist(MOST_GUESTS);
        for (int key = 0; key < KeySpace.KEYS; key++) {
            // a guest counts double, so that keys at the threshold are not copied and dropped by turns
            int heat = guests[key] != null ? 2 * finds[key] : finds[key];
            if (heat >= host.settings.hotFinds()
                    && !devices.isEmpty()
                    && host.owned(key).isEmpty()) hottest.offer(key, heat);
        }
        List<Shelf> chosen = new ArrayList<>();
        for (int key : hottest.numbers()) {
            Shelf guest = guest(key);
            chosen.add(host.shelves.open(key, guest != null ? guest.device : devices.get(key % devices.size())));
        }
        BitSet concerned = dismissAll();
        for (Shelf guest : chosen) {
            guests[guest.key] = guest;
            concerned.set(guest.key);
        }
        return concerned;
    }

    /** Ends a round with no guest at all; returns the keys that had one. */
    BitSet dismissAll() {
        BitSet concerned = new BitSet();
        for (int key = 0; key < KeySpace.KEYS; key++) if (guests[key] != null) concerned.set(key);
        Arrays.fill(finds, 0);
        Arrays.fill(guests, null);
        return concerned;
    }
}
