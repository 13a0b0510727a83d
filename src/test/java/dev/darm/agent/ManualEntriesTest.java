package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.ManualEntry;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions on what an option, a setting, an exit code or a program is, by words alone and with the reranker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualEntriesTest {

    private static final String WICK = """
            WICK(1)            User Commands            WICK(1)

            NAME
                   wick - lantern upkeep from shell scripts

            DESCRIPTION
                   This page tells of the second version of wick.

            %s

            OPTIONS
                   -a, --all
                          Trim every lantern. This option of wick does nothing together with -s.

                   -s, --spare
                          Leave the spare lanterns out.

                   -e, --empty
                          Drain the oil first.

                   --fuel=FUEL
                          The fuel to use.

                   --tank=NAME
                          The tank to take the fuel from.

                   -E, --echo
                          Print each step.

                   -j, --join file [-o offset]
                          Add the lanterns of a list.

                   -o, --offset offset
                          Skip so many lanterns.

                   --[no-]soot
                          Wipe the glass, or leave it.

                   -l, --list
                          Print these columns:

                              name
                              oil
                              age
                              place

                          The age is -1 for a new lantern.

                   -pnum or --pause=num
                          Wait so many seconds.

            FORMAT
                   %%d     the day of the last trimming

                   %%D     the whole date of it

            SETTINGS
                   Damper=
                          Takes a boolean. If true, the flame is lowered at night.

            CONFIGURATION
                   PeakGuard \u2014 cuts the oil above the last mark. With PeakGuard, wick does log each cut.

            EXIT STATUS
                   The exit code of wick tells what went wrong.

                   1      The oil has run out.

                   4      A glass is cracked.
            """.formatted(IntStream.range(0, 40)
            .mapToObj(i -> "       With wick, the exit code of lantern %d is logged by wick.\n".formatted(100 + i))
            .collect(Collectors.joining("\n")));

    private static final String BELLOWS = """
            # bellows

            [![version 2 of bellows](v.svg)](v.html) [![the build is passing][picture]][page]

            Blows air into small forges.

            ## Notes

            With bellows, nobody has to ask what bellows does.

            * `nozzle`: The pipe through which the air leaves.

            ### `forge.heat(degrees)`

            Raises the fire to so many degrees.

            The heat function of bellows does this slowly.

            ## Settings

            ```toml
            # Strokes in a minute, when
            # nobody gives another number.
            pace = 20

            leather = "goat"  # must be oiled once a year
            # pace = 30
            size = 2
            ```

            ## Usage

            ```
            usage: bellows [options] FORGE

              -a, --air LITRES   blow so much air
                                 with each stroke
              -q                 stay quiet
                  --dry-run      leave the fire alone
            ```

            ### `--pump`, `-p`

            Keeps the pressure up between strokes.

            With this option bellows does use a second valve.
            """;

    /** A guide, which has no entries in the layout of a manual. */
    private static final String KILN = """
            # kiln

            Fires clay by a plan.

            ## Options

            ### holdTime

            Type: `number`

            Minutes at the top of the curve.

            A long holdTime does make kiln use more power.

            ### vent

            Opens the lid once the plan has ended.

            With vent, kiln does cool faster.

            ## Flags

            - `-q` -- Leave the bell silent.
            - `-w` -- Warm the shelves first.

            ## Recipes

            When the probe is broken, pass the `-t | --timed` option to go by the clock.

            Glazes run less if you set the `slow_ramp` option before the first firing.

            With `--dry-plan`, kiln only prints the plan.

            The `--dry-plan` flag cannot be combined with a probe.

            Use `tar -x -C /opt` to unpack the release.

            The return value is 4 if the shelf is empty.

            Exit status is 0 if the plan ran through, 3 if the lid was opened, and 5 for a broken coil.
            """;

    private AgentWithNotes byWords;
    private AgentWithNotes reading;

    @BeforeAll
    void learn() throws IOException {
        byWords = new AgentWithNotes(Optional.empty());
        reading = new AgentWithNotes(Optional.of(new Sentences()));
        for (AgentWithNotes agent : new AgentWithNotes[] {byWords, reading}) {
            agent.learn("wick.txt", WICK);
            agent.learn("bellows.md", BELLOWS);
            agent.learn("kiln.md", KILN);
        }
    }

    @AfterAll
    void close() throws IOException {
        byWords.close();
        reading.close();
    }

    /** One after the other, so that the cache has been taught those that differ in a letter. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What does wick -a do?                  | Trim every lantern
            What does wick -s do?                  | Leave the spare lanterns out
            What does wick -e do?                  | Drain the oil
            What does wick -E do?                  | Print each step
            What does the --all option of wick do? | Trim every lantern
            What is -o for in wick?                | Skip so many
            wick --no-soot                         | Wipe the glass
            What does --fuel do in wick?           | The fuel to use
            What does wick -l do?                  | Print these columns
            What does wick -p do?                  | Wait so many seconds
            What does %D mean in wick?             | the whole date
            What does %d stand for in wick?        | the day of the last
            What does Damper do in wick?           | the flame is lowered
            What does exit code 4 of wick mean?    | A glass is cracked
            What does exit code 1 of wick mean?    | The oil has run out
            What is wick?                          | lantern upkeep
            What does bellows do?                  | Blows air into small forges
            What is the nozzle option of bellows?  | The pipe
            What does the heat function do?        | Raises the fire
            What does pace do in bellows?          | `pace = 20`: Strokes in a minute, when nobody
            How often is the leather oiled?        | once a year
            What does bellows -a do?               | blow so much air with each stroke
            What does --dry-run do?                | leave the fire alone
            What does bellows -p do?               | Keeps the pressure up
            What does holdTime do in kiln?         | Minutes at the top
            What does the vent option of kiln do?  | Opens the lid
            What does kiln -q do?                  | Leave the bell silent
            What does the -t option of kiln do?    | go by the clock
            What is slow_ramp for?                 | Glazes run less
            What does PeakGuard do?                | cuts the oil
            What does exit code 3 of kiln mean?    | if the lid was opened
            """)
    void theEntryAnswers(String question, String answer) throws IOException {
        assertThat(byWords.ask(question).text()).contains(answer);
        assertThat(reading.ask(question).text()).contains(answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What does wick -A do?",
                "What does wick -i do?",
                "What does bellows -E do?",
                "What does less -s do?"
            })
    void anOptionThatAProgramLacksGetsNoAnswer(String question) throws IOException {
        assertThat(byWords.ask(question).text()).isEmpty();
        assertThat(reading.ask(question).text()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What does --dry-plan do?            | cannot be combined
            What does kiln -C do?               | unpack the release
            What does exit code 4 of kiln mean? | the shelf is empty
            """)
    void aMentionIsNoEntry(String question, String mention) {
        List<Candidate> found = KILN.lines()
                .filter(line -> line.endsWith("."))
                .map(line -> Corpus.candidate(Tier.LTM, "kiln", line, new SourceRef("kiln.md", 1, Hash.ZERO)))
                .toList();

        assertThat(found).anyMatch(one -> one.claim().text().contains(mention));
        assertThat(ManualEntry.beginning(Question.of(question), found)).isEmpty();
    }

    @Test
    void notesAreNotHeldToTheWaysOfManuals() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("wick.txt", WICK);
            agent.learn("Marta.md", "Birthday: 3 May.\n\nMarta works as a nurse.\n");
            agent.learn(
                    "Shed.md",
                    "We use wick for the lanterns of the boats.\n\nThe pipes of the shed freeze at \u22125 degrees.\n");
            agent.learn(
                    "Accounts.md",
                    "# Accounts\n\n## GitHub\n\nWe moved there in 2021.\n\nThe GitHub key is kept in the safe.\n");

            assertThat(agent.ask("What is the GitHub key?").text()).doesNotContain("2021");
            assertThat(agent.ask("What does Marta do?").text()).contains("nurse");
            assertThat(agent.ask("What do we use wick for?").text()).doesNotContain("lantern upkeep");
            assertThat(agent.ask("Do the pipes of the shed freeze at -5 degrees?")
                            .text())
                    .contains("freeze");
        }
    }

    @Test
    void anotherOptionIsNotShownBesideTheOneThatIsAskedFor() throws IOException {
        assertThat(reading.ask("What does wick --fuel do?").toString())
                .contains("The fuel to use")
                .doesNotContain("--tank");
    }

    @Test
    void aQuestionForMoreIsNotAnsweredWithTheEntry() throws IOException {
        assertThat(reading.ask("What is the exit status of wick?").text()).doesNotContain("lantern upkeep");
        assertThat(reading.ask("Which age does wick -l print for a new lantern?")
                        .text())
                .contains("The age is -1");
    }
}
