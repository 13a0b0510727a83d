package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TeamTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            layers = [{ name = a, reads = [b], AGENTS }, { name = b, AGENTS }]                       | go round in a circle
            layers = [{ name = a, reads = [a], AGENTS }]                                             | go round in a circle
            layers = [{ name = a, AGENTS }, { name = b, AGENTS }, { name = c, reads = [a], AGENTS }] | none that reads b
            layers = [{ name = a, AGENTS }, { name = a, AGENTS }]                                    | no other layer has
            layers = [{ name = a, join = average, AGENTS }]                                          | vote or majority or synthesis
            layers = [{ name = a, agents = [{ name = x, role = y, tool = [recall] }] }]              | team.layers[0].agents[0].tool
            layers = [{ name = a, agents = [{ name = x }] }]                                         | role is missing
            layers = [{ name = a, agents = [{ name = x, role = y, count = auto }] }]                 | join = synthesis
            layers = []                                                                              | at least one
            budget.tokens = 0, layers = [{ name = a, AGENTS }]                                       | from 1 to
            """)
    void aBadTeamIsRefusedWithItsLine(String keys, String why) {
        assertThatThrownBy(() -> TeamBench.team(keys.replace("AGENTS", "agents = [{ name = x, role = y }]")))
                .hasMessageContaining(why)
                .hasMessageStartingWith("String: 2");
    }

    @Test
    void aTeamIsWhatItsJsonSays() {
        Team team = TeamBench.team("""
                budget { calls = 9, time = 90s }
                layers = [{ name = a, join = synthesis, agents = [{ name = x, role = y, prompt = "Say ${HOME}.", count = auto, grade = medium, tools = [recall] }] },
                          { name = b, spawned = true, agents = [{ name = x, role = z, weight = 0.5, count = 2 }] }]""");

        assertThat(Team.of(team.json())).isEqualTo(team);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The Rhine.        | rhine       | 1
            $1,500.00         | 1500        | 1
            A                 | B           | 0
            A.                | a           | 1
            12 euros          | 13 euros    | 0
            -5                | 5           | 0
            ' '               | ] ]         | 0
            ) )               | ] ]         | 0
            3/4               | 4/3         | 0
            C++               | C#          | 0
            2026-03-04        | 2026-04-03  | 0
            Ada, Bo, Cleo, Di | Ada         | 0.4
            Ada or Bo         | Ada         | 0
            4 or 5            | 4           | 0
            3, 4              | 4           | 0
            4 to 5            | 4           | 0
            not 4             | 4           | 0
            isn't open        | open        | 0
            open              | not open    | 0
            not in Kiel       | Kiel        | 0
            4, not 5          | 4           | 0.5
            not 5 but 4       | 4           | 0.4
            No, it is not     | no          | 0.4
            tea or milk       | milk or tea | 1
            3 + 1 = 4         | 4           | 0.5
            ' '               | Ada         | 0
            """)
    void qualityIsHowMuchOfTheRightAnswerAndLittleElse(String answer, String right, double quality) {
        assertThat(AnswerQuality.of(answer, right)).isCloseTo(quality, within(1e-9));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (B) Paris              | B              | true
            b                      | (B)            | true
            **B**.                 | B              | true
            18**                   | 18             | true
            A rose                 | A              | false
            (C)                    | (B)            | false
            (B) or (C)             | B              | false
            (B) Tea or milk        | B              | true
            $1,500.00.             | 1500           | true
            $\\boxed{\\dfrac{1}{2}}$ | \\frac{1}{2}    | true
            1/2                    | \\frac{1}{2}    | true
            \\frac{2}{1}            | \\frac{1}{2}    | false
            pear apple             | apple pear     | false
            ]>                     | ] >            | true
            """)
    void anExactAnswerIsTheSameButForItsFrame(String answer, String right, boolean same) {
        assertThat(AnswerQuality.isExactly(answer, right)).isEqualTo(same);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x > 3             | x < 3          | false
            x+1               | x-1            | false
            -\\frac{1}{2}     | \\frac{1}{2}   | false
            J. Smith          | J. Doe         | false
            (A) and (C)       | (A) and (D)    | false
            1990–1995         | 1990-1995      | true
            F 16              | F-16           | true
            (B) Paris         | B              | true
            **B**.            | b              | true
            a well-known town | Well known town | true
            COVID-19          | covid 19       | true
            """)
    void answersAreOneSideOfAVoteUnlessAWordOrASignDiffers(String one, String other, boolean same) {
        assertThat(AnswerQuality.side(one).equals(AnswerQuality.side(other))).isEqualTo(same);
    }

    @ParameterizedTest
    @CsvSource({
        "0.1 + 0.2, 0.3",
        "2^10 - 24, 1000",
        "sqrt(16) * (1 + 1), 8",
        "1 / 0, ''",
        "sqrt(3^2+4^2), 5",
        "(3^2 + 4^2)^0.5, 5",
        "2^-1 + 2^3, 8.5",
        "9^9^9, ''",
        "9^-9 ^9, ''",
        "((9^999)^999)^999 % 7, ''",
        "(1 + sqrt(9^99))^-99, ''",
        "2^(999), ''",
        "FACT(5), ''",
        "1 +, ''"
    })
    void theCalculatorReckonsOrSaysThatItCannot(String sum, String result) {
        assertThat(new Calculator()
                        .call(TeamTool.Client.of("crew"), sum)
                        .handle((said, failure) ->
                                said == null ? "" : said.getFirst().text())
                        .toCompletableFuture()
                        .join())
                .isEqualTo(result);
    }

    @Test
    void theCacheCannotAnswerForATeamThatHasAPartOfMemoryOnly() {
        assertThatThrownBy(
                        () -> TeamBench.team(
                                "cache = on, layers = [{ name = a, agents = [{ name = a, role = clerk, memory = \"public/\" }] }]"))
                .hasMessageContaining("cache");
    }
}
