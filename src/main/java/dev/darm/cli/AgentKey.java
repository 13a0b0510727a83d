package dev.darm.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.crypto.SigningKey;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.ProvenancePort.Signed;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.ToldWord;
import dev.darm.gateway.port.WordBody;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.WordSignature;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import dev.darm.world.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The key of an agent, with which it signs what it tells. It lies in a file beside the agent, and no node ever has it. */
final class AgentKey {

    static final String OPTION =
            "The file of the agent's key, made when it is not there. With it the agent signs all that it tells, and its name ends with the"
                    + " mark of the key: then no node can put words into its mouth.";

    private static final String FORMAT = "darm agent key 1";
    private static final Pattern TEXT = Pattern.compile(FORMAT + "\\R([0-9a-f]{" + 2 * SigningKey.LENGTH + "})\\R?");

    private static final Caller ANYBODY = new Caller(Optional.empty(), EnumSet.noneOf(Right.class));

    private final SigningKey key;

    private AgentKey(SigningKey key) {
        this.key = key;
    }

    /** The key in {@code file}; a new one when there is no such file. */
    static AgentKey in(Path file) {
        try {
            if (Files.notExists(file)) create(file);
            Matcher text = TEXT.matcher(Files.readString(file));
            if (!text.matches())
                throw new Failure(
                        ExitCode.DATA,
                        file + " is no key of an agent; expected '" + FORMAT + "' and a line of "
                                + 2 * SigningKey.LENGTH + " hexadecimal digits");
            return new AgentKey(SigningKey.ofSecret(HexFormat.of().parseHex(text.group(1))));
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_INPUT, "cannot read or make the key in " + file + ": " + Reason.of(e));
        }
    }

    private static void create(Path file) throws IOException {
        byte[] secret = new byte[SigningKey.LENGTH];
        new SecureRandom().nextBytes(secret);
        String text = FORMAT + "\n" + HexFormat.of().formatHex(secret) + "\n";
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) Files.createDirectories(folder);
        try (SeekableByteChannel to = Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OwnerOnly.file(file))) {
            to.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
        } catch (FileAlreadyExistsException e) {
            // another program of this agent was faster, and its key is as good
        }
    }

    /** {@code agent} with the mark of this key, cut where both would be too long. */
    String name(String agent) {
        String mark = WordSignature.name("", key.publicKey());
        if (agent.endsWith(mark)) return agent;
        if (agent.length() > WordSignature.LONGEST_NAME
                && AgentSource.user(agent).isPresent())
            throw new Failure(
                    ExitCode.USAGE,
                    "'" + agent + "' leaves no room for the mark of a key behind its user; expected at most "
                            + WordSignature.LONGEST_NAME + " characters");
        return agent.substring(0, Math.min(agent.length(), WordSignature.LONGEST_NAME)) + mark;
    }

    /** Signs {@code word}, the body of a request that tells something. One that a node would refuse anyway stays as it is, for the node to say why. */
    void sign(ObjectNode word, Instant now) {
        Word said;
        try {
            said = WordBody.read(word, ANYBODY);
        } catch (Refusal e) {
            return;
        }
        Signed signed = ToldWord.sign(said, now, key)
                .orElseThrow(() ->
                        new IllegalArgumentException("the text is too long to be signed as one; tell it in two parts"));
        WordBody.with(word, signed);
    }
}
