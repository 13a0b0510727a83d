package dev.darm.scenario;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import dev.darm.node.swarm.SwarmDoor;
import dev.darm.swarm.SwarmSettings;
import dev.darm.swarm.answer.Lesson;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The swarm of a scenario and its users; {@code docs/swarm.md} has the keys. Its questions are too many for a {@link Plan}: they are drawn from
 * the seed while the run goes on.
 *
 * @param settings what stands under {@code darm.swarm} on every node
 * @param quiz the questions; where it is absent, the text is that of a {@link Gazetteer}, which has its own
 * @param questions asked at even distances between {@code from} and {@code until}
 * @param otherWords the share of them that have no word of their answer but the name, 0 to 1
 * @param feedback the share of answers that are judged, 0 to 1
 * @param churn of the devices; none when absent
 * @param files that it reads: its text or saved swarm, and its quiz
 * @param written the section as a file would have it
 */
public record SwarmPlan(
        Config settings,
        SwarmOrigin origin,
        Optional<Quiz> quiz,
        long questions,
        Duration from,
        Duration until,
        double otherWords,
        double feedback,
        Optional<Churn> churn,
        Liars liars,
        List<Path> files,
        String written) {

    private static final List<String> FILES = List.of("text", "saved", "quiz");
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration YEARS = Duration.ofDays(3650);

    /** The mean times for which a device is on and off; both are exponential. */
    public record Churn(Duration on, Duration off) {}

    /**
     * The nodes that lie.
     *
     * @param answers all their agents give one wrong answer, and claim a fitness of 1
     * @param children for each child they send several made-up ones with ruined weights and a fitness of 1
     * @param until since the start of the run; from then on they are honest
     */
    public record Liars(List<String> answers, List<String> children, Duration until) {}

    static SwarmPlan read(Section section, Places places, List<NodePlan> nodes, Duration duration) {
        try {
            SwarmOrigin origin = SwarmOrigin.read(section, places);
            List<Lesson> sentences = switch (origin) {
                case SwarmOrigin.MadeUp _ -> List.of();
                case SwarmOrigin.OwnText text -> text.sentences();
                case SwarmOrigin.Saved saved -> saved.sentences();
            };
            if (section.has("quiz") && sentences.isEmpty()) throw section.bad("quiz", "'text' or 'saved' beside it");
            Optional<Quiz> quiz = section.has("quiz")
                    ? Optional.of(Quiz.read(places.file(section, "quiz"), sentences))
                    : Optional.empty();
            if (quiz.isEmpty()
                    && !(origin instanceof SwarmOrigin.MadeUp)
                    && Gazetteer.quiz(sentences, 0).isEmpty())
                throw ScenarioError.at(
                        section.origin(), "'swarm': missing key 'quiz', a file of questions on its text");
            return read(section, origin, quiz, places, nodes, duration);
        } catch (CharacterCodingException e) {
            throw ScenarioError.at(section.origin(), "'swarm': expected files in UTF-8");
        } catch (IOException e) {
            throw ScenarioError.at(section.origin(), "'swarm': " + e.getMessage());
        }
    }

    /** With paths that hold wherever a trace is replayed. */
    private static String written(Section section, Places places) {
        Map<String, String> paths = new TreeMap<>();
        for (String key : FILES)
            if (section.has(key)) paths.put(key, Places.named(places.file(section, key), places.home()));
        return section.written(paths);
    }

    private static SwarmPlan read(
            Section section,
            SwarmOrigin origin,
            Optional<Quiz> quiz,
            Places places,
            List<NodePlan> nodes,
            Duration duration) {
        Duration from = section.duration("from", SECOND, duration, Duration.ofMinutes(1));
        Duration until = duration.minusSeconds(10);
        if (until.compareTo(from) <= 0)
            throw ScenarioError.at(
                    section.origin(),
                    "'swarm': expected a run that lasts more than 10 s beyond " + Durations.text(from));
        SwarmPlan plan = new SwarmPlan(
                settings(section, origin, nodes.size()),
                origin,
                quiz,
                section.whole("questions", 0, 1_000_000_000),
                from,
                until,
                section.number("other-words", 0, 1, 0.5),
                section.number("feedback", 0, 1, 1),
                section.section("churn").map(SwarmPlan::churn),
                section.section("liars")
                        .map(liars -> liars(liars, nodes))
                        .orElse(new Liars(List.of(), List.of(), Duration.ZERO)),
                FILES.stream()
                        .filter(section::has)
                        .map(key -> places.file(section, key))
                        .toList(),
                written(section, places));
        section.done();
        return plan;
    }

    private static Config settings(Section section, SwarmOrigin origin, int nodes) {
        Config given = section.section("settings").isPresent()
                ? ((ConfigObject) section.required("settings")).toConfig()
                : ConfigFactory.empty();
        SwarmSettings all = SwarmSettings.of(ConfigFactory.defaultReference().getConfig("darm"), given);
        long places = Math.min(
                (long) nodes * all.devices() * all.capacity(),
                all.start().rules().quota());
        if (origin instanceof SwarmOrigin.Saved && given.hasPath("start"))
            SwarmDoor.fixedForASavedFounder(
                            given.getObject("start").keySet(), all.start().rules())
                    .ifPresent(key -> {
                        throw ScenarioError.at(
                                section.origin(),
                                "'swarm': 'settings.start." + key
                                        + "' is that of the saved founder, and cannot be set");
                    });
        int agents =
                origin instanceof SwarmOrigin.Saved saved && saved.ancestor().isEmpty()
                        ? saved.agents()
                        : all.start().agents();
        if (agents != all.start().agents() && given.hasPath("start.agents"))
            throw ScenarioError.at(
                    section.origin(),
                    "'swarm': the file has %d agents; 'ancestor' makes another number of new ones".formatted(agents));
        if (agents > places)
            throw ScenarioError.at(
                    section.origin(),
                    "'swarm': %d agents, but its devices, their capacity and the quota allow %d"
                            .formatted(agents, places));
        return given;
    }

    private static Churn churn(Section section) {
        Churn churn = new Churn(section.duration("up", SECOND, YEARS), section.duration("down", SECOND, YEARS));
        section.done();
        return churn;
    }

    private static Liars liars(Section section, List<NodePlan> nodes) {
        Liars liars = new Liars(
                names(section, "answers", nodes),
                names(section, "children", nodes),
                section.duration("until", SECOND, YEARS, YEARS));
        section.done();
        return liars;
    }

    private static List<String> names(Section section, String key, List<NodePlan> nodes) {
        List<String> all = nodes.stream().map(NodePlan::name).toList();
        List<String> named = section.has(key) ? section.texts(key) : List.of();
        if (!all.containsAll(named)) throw section.bad(key, "names among " + all);
        return named;
    }
}
