package dev.darm.memory.claim;

import dev.darm.codec.ByteWriter;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.Signature;
import dev.darm.crypto.SigningKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The signature of an agent under its own word. The name of an agent with a key ends with the mark of that key, as in
 * {@code alice.key-3fa9c1d2e4b5f6a70912}, and nothing counts as told in that name without a signature of it. So no node can put words into
 * its mouth, and nobody has to keep a list of keys.
 *
 * <p>It stands in the number of the word's {@link AgentSource}, and so travels wherever the word is named.
 */
public record WordSignature(PublicKey key, Signature signature) {

    private static final String DOMAIN = "darm agent word 1";
    private static final String MARKED = ".key-";

    /** Of the hash of a key, in hexadecimal: 80 bits, for which nobody finds another key. */
    private static final int MARK_CHARS = 20;

    /** Characters of the longest name to which a mark is added. */
    public static final int LONGEST_NAME = AgentSource.LONGEST_NAME - MARKED.length() - MARK_CHARS;

    private static final Pattern SIGNING = Pattern.compile(".+\\.key-[0-9a-f]{" + MARK_CHARS + "}");

    /** Whether the agent with this name signs what it tells. */
    public static boolean isBy(String agent) {
        return SIGNING.matcher(agent).matches();
    }

    /** The name of {@code agent} without the mark of a key. */
    public static String unsigned(String agent) {
        return isBy(agent) ? agent.substring(0, agent.lastIndexOf(".key-")) : agent;
    }

    /** The name of {@code agent} with the mark of its key. */
    public static String name(String agent, PublicKey key) {
        return agent + mark(key);
    }

    private static String mark(PublicKey key) {
        return MARKED + key.hash().hex().substring(0, MARK_CHARS);
    }

    /** The signature of {@code key} under {@code word}, whatever is unique in its number. */
    public static WordSignature of(SigningKey key, Passage word) {
        AgentSource source = AgentSource.of(word.uri())
                .orElseThrow(() -> new IllegalArgumentException(word.uri() + " is no word of an agent"));
        return new WordSignature(key.publicKey(), Signature.of(key, signed(word, source)));
    }

    /** False for a word of an agent that signs its words, and did not sign this. */
    public static boolean holds(Passage passage) {
        String uri = passage.uri();
        if (!uri.startsWith(AgentSource.SCHEME)) return true;
        Optional<AgentSource> source = AgentSource.of(uri);
        // no word has such an address, and people would take it for one
        if (source.isEmpty()) return !uri.contains(MARKED);
        String agent = source.get().agent();
        return !isBy(agent)
                || read(source.get().unique())
                        .filter(found -> agent.endsWith(mark(found.key)))
                        .filter(found -> found.signature.verifies(found.key, signed(passage, source.get())))
                        .isPresent();
    }

    private static byte[] signed(Passage word, AgentSource source) {
        Passage bare = new Passage(source.with("").uri(), word.firstLine(), word.heading(), word.text(), word.triple());
        return new ByteWriter().text(DOMAIN).bytes(bare.bytes()).toBytes();
    }

    /** The signature in {@code text}, as {@link #toString} writes it; empty when it is none. */
    public static Optional<WordSignature> read(String text) {
        byte[] both;
        try {
            both = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (both.length != PublicKey.LENGTH + PublicKey.SIGNATURE_LENGTH) return Optional.empty();
        try {
            return Optional.of(new WordSignature(
                    PublicKey.ofBytes(Arrays.copyOf(both, PublicKey.LENGTH)),
                    Signature.ofBytes(Arrays.copyOfRange(both, PublicKey.LENGTH, both.length))));
        } catch (IllegalArgumentException e) {
            // no point of the curve
            return Optional.empty();
        }
    }

    /** Key and signature in 128 characters that may stand in an address. */
    @Override
    public String toString() {
        byte[] both = Arrays.copyOf(key.bytes(), PublicKey.LENGTH + PublicKey.SIGNATURE_LENGTH);
        System.arraycopy(signature.toBytes(), 0, both, PublicKey.LENGTH, PublicKey.SIGNATURE_LENGTH);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(both);
    }
}
