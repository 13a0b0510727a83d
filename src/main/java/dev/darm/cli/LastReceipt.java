package dev.darm.cli;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.FedVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * The last word on a document that was fed from this machine.
 *
 * @param text the first digits of the hash of the text that was sent
 * @param version as the receipt named it, to be given back with the next text
 */
record LastReceipt(String text, String version) {

    private static final int DIGITS = 16;

    static LastReceipt of(String text, String version) {
        return new LastReceipt(
                Hash.of(text.getBytes(StandardCharsets.UTF_8)).hex().substring(0, DIGITS), version);
    }

    /** The same while {@code sent} is on its way. A node may keep another text without a receipt, and a revert has to replace that. */
    LastReceipt sending(String sent, Instant now) {
        LastReceipt unknown = of(sent, FedVersion.unknown(now).toString());
        return unknown.text.equals(text) ? this : unknown;
    }
}
