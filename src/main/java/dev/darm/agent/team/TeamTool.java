package dev.darm.agent.team;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.SourceScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Something that an agent of a team may call with one line of text. */
public interface TeamTool {

    /**
     * A piece of a result.
     *
     * @param source where it stands, such as a document with its line; empty for what has none, such as a sum
     * @param held the claim of memory that it is, where it is one
     */
    record Excerpt(String source, String text, Optional<Held> held) {

        /** One that is not from memory. */
        public Excerpt(String source, String text) {
            this(source, text, Optional.empty());
        }
    }

    /**
     * A claim of memory.
     *
     * @param text without its place and who stands behind it
     * @param contested whether another contradicts it
     * @param rivals the ids of those that are quoted with it, for they contradict it or have outdated it
     */
    record Held(Hash id, String text, boolean contested, List<Hash> rivals) {

        /** One that nothing contradicts. */
        public Held(Hash id, String text) {
            this(id, text, false, List.of());
        }
    }

    /**
     * For whom a tool is called.
     *
     * @param speaker the agent in whose name memory is told anything
     * @param asker its project and user, where it has any: what was told for others is not shown
     * @param memory the part of memory that it recalls from; absent for all
     */
    record Client(String speaker, Optional<Asker> asker, Optional<SourceScope> memory) {

        public Client(String speaker, Optional<Asker> asker) {
            this(speaker, asker, Optional.empty());
        }

        Client as(TeamRole role) {
            return role.memory().isEmpty()
                    ? this
                    : new Client(speaker, asker, Optional.of(new SourceScope(role.memory())));
        }

        public static Client of(String speaker) {
            return new Client(speaker, Optional.empty());
        }
    }

    /** One line for a model: what to give it, and what comes of that. */
    String use();

    /** Fails, with words that a model can act on, when it cannot be done. */
    CompletionStage<List<Excerpt>> call(Client client, String argument);
}
