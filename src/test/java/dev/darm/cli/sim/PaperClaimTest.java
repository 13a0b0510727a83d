package dev.darm.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.darm.cli.sim.PaperClaim.Computed;
import dev.darm.cli.sim.PaperClaim.Finding;
import dev.darm.cli.sim.PaperClaim.Recorded;
import dev.darm.cli.sim.PaperClaim.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of claims cannot drift from the pages, scripts and scenarios that it names. */
class PaperClaimTest {

    private static final List<PaperClaim> CLAIMS = PaperClaim.all();
    private static final String NUMBER = "\\d+(?:[.,]\\d+)*";

    @Test
    void eachRecordedNumberStandsUnderItsHeading() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Recorded one : findings(Recorded.class)) {
            List<String> written = found(NUMBER, section(one.page(), one.heading()));
            assertThat(found(NUMBER, one.figures())).as(one.figures()).isNotEmpty();
            for (String number : found(NUMBER, one.figures() + " " + one.conditions()))
                if (!written.contains(number)) missing.add(number + " of " + one);
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void eachCommandNamesScriptsOrTestsThatExist() throws IOException {
        List<String> tests;
        try (Stream<Path> all = Files.walk(Path.of("src/test/java"))) {
            tests = all.map(file -> file.getFileName().toString()).toList();
        }
        for (Recorded one : findings(Recorded.class)) {
            assertThat(found("[\\w.-]+(?:/[\\w.-]+)+", one.command()))
                    .as(one.command())
                    .isNotEmpty()
                    .allMatch(file -> Files.isRegularFile(Path.of(file)));
            assertThat(found("\\w+Test\\b", one.command())).allMatch(test -> tests.contains(test + ".java"));
        }
    }

    @Test
    void eachBarWithAFigureOfAPaperBelongsToOneClaim() throws IOException {
        Set<String> bars = new TreeSet<>();
        try (Stream<Path> all = Files.list(Path.of("sim"))) {
            for (Path file : all.toList()) {
                String name = file.getFileName().toString();
                if (!name.matches("v\\d+-.*\\.conf")) continue;
                for (String bar : found("[\\w-]+(?= \\{.*\\bpaper = )", Files.readString(file)))
                    bars.add(name.replace(".conf", " ") + bar);
            }
        }

        assertThat(findings(Simulated.class).stream().flatMap(one -> one.bars().stream()))
                .containsExactlyInAnyOrderElementsOf(bars);
    }

    @Test
    void eachPropositionWithAFigureIsListed() {
        List<String> listed = CLAIMS.stream()
                .flatMap(claim -> found("\\bP\\d+", claim.at()).stream())
                .toList();

        assertThat(IntStream.concat(IntStream.rangeClosed(1, 21), IntStream.rangeClosed(39, 48))
                        .mapToObj(number -> "P" + number)
                        .filter(proposition -> !listed.contains(proposition)))
                .containsExactly("P16", "P44");
    }

    @Test
    void eachSectionThatIsCitedIsExplained() throws IOException {
        for (PaperClaim claim : CLAIMS) {
            List<String> explained = found("(?m)(?<=^\\| )§[\\d.]+", section("docs/papers.md", claim.paper()));
            assertThat(found("§[\\d.]+", claim.at())).as(claim.says()).allMatch(explained::contains);
        }
    }

    @Test
    void eachComputationStandsBesideOneClaim() {
        assertThat(findings(Computed.class))
                .map(Computed::computation)
                .containsExactlyInAnyOrder(ClaimComputation.values());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BUCKETS            | 0.596 a bucket, and 99.996 %
            B_TREE             | 4 nodes deep
            ADAPTER_PARAMETERS | 0.78 %; 16,777,216 (0.24 %); 786,432 (0.16 %)
            ADAPTER_OVERHEAD   | 0.78 %
            TRAINING_MEMORY    | 3.6 GB, of which 101 MB
            BROADCAST_ROUNDS   | 7 rounds and 99 copies
            ADAPTER_TRAFFIC    | 6.6 GB
            MERKLE_PROOF       | 640 bytes, 20 hashes
            TEAM_MESSAGES      | 90 and 900
            PANELS_AND_BATTERY | 719 W, 8,400 Wh, 175 Ah and 34 h
            MISSED_BY_TABLES   | 0.0000001 %
            FIVE_VOTERS        | 7.5e-07
            REPLAY_ENERGY      | 75 J
            DECAY              | 6.9 hours and 2.9 days; 0.720
            AGENT_WEIGHTS      | 102,784 parameters, 411 kB
            """)
    void aComputationComesToItsFigures(ClaimComputation computation, String figures) {
        assertThat(computation.result()).startsWith(figures);
    }

    @Test
    void anEntryOfTwoKindsOrWithAnUnknownKeyIsRefused() {
        assertThatThrownBy(() -> read("computed = decay, not-measured = never"))
                .hasMessageContaining("found [computed, not-measured]");
        assertThatThrownBy(() -> read("not-measured = never, heading = Routing"))
                .hasMessageContaining("no such key");
        assertThatThrownBy(() -> read("recorded = 1 ms")).hasMessageContaining("conditions is missing");
    }

    private static void read(String finding) {
        PaperClaim.read(
                ConfigFactory.parseString("papers = [{ name = a, claims = [{ at = b, says = c, " + finding + " }] }]"));
    }

    private static <F extends Finding> List<F> findings(Class<F> kind) {
        return CLAIMS.stream()
                .map(PaperClaim::finding)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** The text from the one heading of that name to the next of any level. */
    private static String section(String page, String heading) throws IOException {
        List<String> sections = Stream.of(Files.readString(Path.of(page)).split("(?m)^#+ ", -1))
                .filter(section -> section.startsWith(heading + "\n"))
                .toList();
        assertThat(sections).as("sections \"%s\" of %s", heading, page).hasSize(1);
        return sections.getFirst();
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
