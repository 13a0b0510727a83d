package dev.darm.scenario;

import com.typesafe.config.ConfigValueType;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.node.swarm.SavedSwarm;
import dev.darm.node.swarm.SwarmDoor;
import dev.darm.swarm.SwarmHost;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.genome.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The beginning of a simulated swarm: a founder that is trained on a text, or a swarm that was saved. */
public sealed interface SwarmOrigin {

    /** The sentences that it answers with. */
    List<Lesson> lessons(RandomGenerator random);

    /** A {@link Gazetteer} of so many places, drawn anew for each seed. */
    record MadeUp(int places) implements SwarmOrigin {
        @Override
        public List<Lesson> lessons(RandomGenerator random) {
            return Gazetteer.lessons(places, random);
        }
    }

    /** The sentences of a file. */
    record OwnText(List<Lesson> sentences) implements SwarmOrigin {
        @Override
        public List<Lesson> lessons(RandomGenerator random) {
            return sentences;
        }
    }

    /**
     * The founder and the memories of a file.
     *
     * @param agents that it holds
     * @param ancestor the lineage whose children the first agents are; empty for those of the file
     */
    record Saved(SavedSwarm swarm, int agents, Optional<String> ancestor, List<Lesson> sentences)
            implements SwarmOrigin {
        @Override
        public List<Lesson> lessons(RandomGenerator random) {
            return sentences;
        }
    }

    static SwarmOrigin read(Section section, Places places) throws IOException {
        List<String> given =
                Stream.of("places", "text", "saved").filter(section::has).toList();
        if (given.size() > 1) throw section.bad(given.getLast(), "only one of " + given);
        if (section.has("saved")) return saved(section, new SavedSwarm(places.file(section, "saved")));
        if (section.has("ancestor")) throw section.bad("ancestor", "'saved' beside it");
        if (section.has("text")) return text(section, places.file(section, "text"));
        return new MadeUp(section.integer("places", 1, Gazetteer.MOST_PLACES, 100));
    }

    private static SwarmOrigin text(Section section, Path file) throws IOException {
        List<String> leftOut = new ArrayList<>();
        List<Lesson> lessons = SwarmDoor.lessons(
                List.of(new SwarmPort.Source(
                        String.valueOf(file.getFileName()), Files.readString(file), Optional.empty())),
                leftOut);
        if (lessons.isEmpty() || lessons.size() > SwarmHost.MOST_LESSONS)
            throw section.bad(
                    "text",
                    "1 to %d sentences, not %d%s"
                            .formatted(
                                    SwarmHost.MOST_LESSONS,
                                    lessons.size(),
                                    leftOut.isEmpty() ? "" : " (" + leftOut.getFirst() + ")"));
        return new OwnText(lessons);
    }

    private static SwarmOrigin saved(Section section, SavedSwarm swarm) throws IOException {
        // 7.10 without quotes is the number 7.1
        if (section.value("ancestor")
                .filter(value -> value.valueType() != ConfigValueType.STRING)
                .isPresent()) throw section.bad("ancestor", "a lineage in quotes");
        SavedSwarm.Survey found = swarm.survey();
        Optional<String> ancestor = section.has("ancestor") ? Optional.of(section.text("ancestor")) : Optional.empty();
        try {
            if (ancestor.isPresent() && !swarm.hasKinOf(Lineage.parse(ancestor.get())))
                throw section.bad("ancestor", "a lineage of which an agent was saved");
        } catch (IllegalArgumentException e) {
            throw section.bad("ancestor", "a lineage such as \"7.2\", or founder");
        }
        return new Saved(swarm, found.agents(), ancestor, found.lessons());
    }
}
