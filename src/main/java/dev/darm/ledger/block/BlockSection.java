package dev.darm.ledger.block;

import dev.darm.codec.ByteReader;

/** The parts of a block's content, each with an RFC 6962 root of its own in the header, in their order in the block. */
public enum BlockSection {
    /** All payloads, in a header of version 1, which has one root. */
    ALL(0),
    /** Claims, the corpus statistics learned from them, and whatever has no section of its own. */
    CLAIMS(1),
    /** Roots of branch ledgers. */
    ANCHORS(2),
    /** Decisions on adapters, whose weights lie beside the chain. */
    ADAPTERS(3),
    TOMBSTONES(4),
    /** Payloads that change the ledger itself: evidence, and changes of the validator set and of the rules. */
    LEDGER(5);

    private final int code;

    BlockSection(int code) {
        this.code = code;
    }

    /** Where a payload of {@code kind} stands in a block of version 2. */
    public static BlockSection of(int kind) {
        return switch (kind) {
            case Payload.TOMBSTONE -> TOMBSTONES;
            case Payload.EVIDENCE, Payload.SEAT_CHANGE, Payload.RULES_CHANGE -> LEDGER;
            case Payload.ANCHOR -> ANCHORS;
            case Payload.ADAPTER -> ADAPTERS;
            default -> CLAIMS;
        };
    }

    /** Whether its payloads are kept for good: they are needed to know what the chain says of now. */
    boolean lasting() {
        return this != ANCHORS;
    }

    public int code() {
        return code;
    }

    public static BlockSection read(ByteReader from) {
        int code = from.u8();
        for (BlockSection section : values()) if (section.code == code && section != ALL) return section;
        throw from.malformed("section " + code + " of a block");
    }
}
