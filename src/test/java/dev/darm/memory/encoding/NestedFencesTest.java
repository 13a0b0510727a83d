package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code within quotations and items ends where it ends, and the rest of its document is read as it would be without it. */
class NestedFencesTest {

    private static final String TITLE = "# Lamp\n\n";
    private static final String REST = """

            ## Ports

            The lamp listens on port 7410.

            ```sh
            lamp --listen
            ```

            ## Logs

            The lamp keeps its logs for nine days.
            """;

    private static void assertThatTheRestIsRead(String code) {
        assertThat(ReadClaims.placed("a.md", TITLE + code + REST))
                .anyMatch(one -> one.endsWith("Ports] The lamp listens on port 7410."))
                .anyMatch(one -> one.endsWith("Logs] The lamp keeps its logs for nine days."));
    }

    /** The marks before the first line of a block, and those before its further ones. */
    record Container(String first, String further) {

        Container around(Container inner) {
            return new Container(first + inner.first, further + inner.further);
        }

        String holding(List<String> lines) {
            return first + lines.stream().collect(Collectors.joining("\n" + further)) + "\n";
        }
    }

    @Provide
    Arbitrary<Container> containers() {
        return Arbitraries.of(
                        new Container("> ", "> "),
                        new Container(">", ">"),
                        new Container("- ", "  "),
                        new Container("12. ", "    "))
                .list()
                .ofMaxSize(3)
                .map(all -> all.stream().reduce(new Container("", ""), Container::around));
    }

    @Provide
    Arbitrary<List<String>> code() {
        return Arbitraries.of("```", "~~~", "````")
                .flatMap(fence -> Arbitraries.of("", "sh", "ini")
                        .flatMap(language -> Arbitraries.of("lamp --off", "", "> lamp", "# dim it", "- wick")
                                .map(line -> List.of(fence + language, "lamp --on", line, fence))));
    }

    @Property(tries = 300)
    void whateverCodeStandsInEndsThere(@ForAll("containers") Container container, @ForAll("code") List<String> code) {
        assertThatTheRestIsRead(container.holding(code));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "> ```sh\n> lamp --on\n",
                "> ```sh\nlamp --on\n```\n",
                "```sh\nlamp --on\n\nThen put it out:\n\n```sh\nlamp --off\n```\n",
                "```sh\nlamp --on\n```sh\n\nThen put it out:\n\n```sh\nlamp --off\n```\n",
                "```md\nWrite this:\n```sh\nlamp --on\n```\n```\n",
                "```\nlamp --on\n```sh\n\nThen put it out:\n\n```\nlamp --off\n```\n",
                "<!-- old\n> ```sh\n> lamp --on -->\n",
                "- ```\n  lamp --on\n\nThen put it out:\n\n```\nlamp --off\n```\n",
                "Type:\n\n    > ```\n    lamp\n",
                "- ``` begins code\n- and ends it\n",
                "````markdown\n> ```sh\n> lamp --on\n````\n"
            })
    void aSlipOfItsWriterCostsNoMoreThanThatCode(String code) {
        assertThatTheRestIsRead(code);
    }

    @Test
    void aCallOutHoldsBehindItsCode() {
        String warning = """
                > [!WARNING] Old lamps
                > Trim the wick before the first start:
                > ```sh
                > lamp --trim
                > ```
                > The glass gets hot within a minute.

                The lamp burns for six hours.
                """;

        assertThat(ReadClaims.placed("a.md", TITLE + warning))
                .anyMatch(one -> one.contains("Old lamps]") && one.endsWith("first start: lamp --trim"))
                .anyMatch(one -> one.startsWith("8 [") && one.contains("Old lamps]") && one.endsWith("a minute."))
                .contains("10 [Lamp] The lamp burns for six hours.");
    }
}
