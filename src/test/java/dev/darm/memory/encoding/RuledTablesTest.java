package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables of fixed width, tables in fences and tables whose columns are the things; and lines beside them that were lost. */
class RuledTablesTest {

    private static final String RESULTS = """
             PLC    Name          TIME   TEAM
             ====  ============ ======= ========
               1    Ann Lee     23:04.5 Harbour
               2    Bea van Cox 23:10.0 Hill Runners
            """;

    private static final List<String> RUNNERS = List.of(
            "PLC: 1; Name: Ann Lee; TIME: 23:04.5; TEAM: Harbour",
            "PLC: 2; Name: Bea van Cox; TIME: 23:10.0; TEAM: Hill Runners");

    private static List<String> read(String name, String text) {
        return ReadClaims.of(name, text).stream().map(one -> one.claim().text()).toList();
    }

    @Test
    void eachRowBelowARulerIsAClaimOnItsLineAndUnderItsTitle() {
        var claims = ReadClaims.of("race.txt", "Women's results\n" + RESULTS);

        assertThat(claims).extracting(one -> one.claim().text()).containsSequence(RUNNERS);
        assertThat(claims.getLast().source().line()).isEqualTo(5);
        assertThat(claims.getLast().heading()).endsWith("Women's results");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "```\n%s```\n", "```text\n\n%s\n```\n"})
    void markdownHasThemWithAndWithoutAFence(String form) {
        assertThat(read("race.md", form.replace("%s", RESULTS))).isEqualTo(RUNNERS);
    }

    @Test
    void cellsMayBeWiderThanTheirRulerAndGoOnInTheNextLine() {
        assertThat(read("a.txt", """
                Name       Status  Remark
                ----       ------  ------
                sprinkler  Running waters the beds
                                   at night
                heater     Stopped broken
                The gardener looks at them each week.
                """))
                .containsExactly(
                        "Name: sprinkler; Status: Running; Remark: waters the beds at night",
                        "Name: heater; Status: Stopped; Remark: broken",
                        "The gardener looks at them each week.");
    }

    @Test
    void aCellThatIsTooLongPushesTheOthersAside() {
        assertThat(read("a.txt", "Name   Room  Phone\n-----  ----  -----\nBartholomew Jones  14  4412\n"))
                .containsExactly("Name: Bartholomew Jones; Room: 14; Phone: 4412");
    }

    @Test
    void anItemForSomeChipsNamesThem() {
        assertThat(read(
                        "a.rst",
                        ".. list::\n\n    :big: - The chip has two cores.\n    :not big: - It has one core.\n"))
                .containsExactly("big: The chip has two cores.", "not big: It has one core.");
    }

    @Test
    void aTitleWhoseWordsAreUnderlinedIsNoHead() {
        assertThat(read("a.txt", "Garden Rules\n------ -----\nEverybody closes the gate at night.\n"))
                .singleElement()
                .asString()
                .contains("Everybody closes the gate at night.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bed | crop | rows\n--- | ---- | ----\nA | beans | 4\nB | leeks | 2",
                " bed | crop  | rows\n-----+-------+-----\n A   | beans | 4\n B   | leeks | 2\n(2 rows)",
                "+-----+-------+------+\n| bed | crop  | rows |\n+-----+-------+------+\n| A   | beans | 4    |\n| B   | leeks | 2    |\n+-----+-------+------+"
            })
    void aFenceThatHoldsOnlyATableIsReadAsOne(String table) {
        assertThat(read("a.md", "```\n" + table + "\n```\n"))
                .containsExactly("bed: A; crop: beans; rows: 4", "bed: B; crop: leeks; rows: 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "```\n$ beds\nbed | crop | rows\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "```markdown\nbed | crop | rows\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "For example:\n\n```\nbed | crop | rows\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "```sql\nSELECT 1\n```\n```\nbed | crop | rows\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "```\nbed | crop | PIN\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "```\nbed | crop | rows\n--- | --- | ---\nA | beans | 4\nB | db_password | 2\n```",
                "```\nbed | crop | password\n--- | --- | ---\nA | beans | 4\nB | leeks | 2\n```",
                "```\nbed | crop | rows\n--- | --- | ---\npassword | beans | 4\nB | leeks | 2\n```"
            })
    void examplesAndPasswordsStayCode(String fence) {
        assertThat(read("a.md", fence)).noneMatch(claim -> claim.contains("crop: beans"));
    }

    @Test
    void numberedColumnsGetTheNamesOfTheirFirstRow() {
        String head = "| No. | 1 | 2 |\n|---|---|---|\n";

        assertThat(read("a.md", head + "| Name | Ant | Bee |\n| Weight | 160 g | 900 g |"))
                .containsExactly("Weight \u2014 Ant: 160 g; Bee: 900 g");
        assertThat(read("a.md", head + "| Crop | beans | leeks |\n| Rows | 4 | 3 |"))
                .containsExactly("No.: Crop; 1: beans; 2: leeks", "No.: Rows; 1: 4; 2: 3");
    }

    @Test
    void pricesInTheHeadAreAClaim() {
        assertThat(read("a.md", "# Plots\n\n| | Small (free) | Large (40 EUR a year) |\n|-|-|-|\n| Beds | 1 | 4 |"))
                .contains("Plots: Price: Small: free; Large: 40 EUR a year");
    }

    @Test
    void aTotalIsNoValueOfTheColumnThatItStandsIn() {
        assertThat(read("a.md", "# Parts\n\n| Part | Count | Euros |\n|-|-|-|\n| Motor | 2 | 40 |\n| | Total | 40 |"))
                .containsExactly("Part: Motor; Count: 2; Euros: 40", "Parts: Total: Euros: 40");
    }

    @ParameterizedTest
    @ValueSource(strings = {"list::", "hlist::", "tab-set::", "grid:: 1 2 2", "margin::"})
    void aDirectiveThatOnlyLaysOutKeepsItsText(String directive) {
        assertThat(read("a.rst", ".. " + directive + "\n\n   - The pump weighs 3 kg.\n"))
                .containsExactly("The pump weighs 3 kg.");
    }

    @Test
    void aCaseInBoldPrintStandsBeforeItsItems() {
        assertThat(read("a.md", "**If we are away**\n- Guests shovel the path.\n- The neighbour has the key.\n"))
                .contains("If we are away: Guests shovel the path.", "If we are away: The neighbour has the key.");
    }

    @Test
    void aQuestionOnTheNextLineOfAnItemDoesNotTakeTheStatementWithIt() {
        assertThat(read("a.md", "- A neighbour reported a leak in the roof\n  Do we have money for it?\n"))
                .containsExactly("A neighbour reported a leak in the roof.");
    }

    @Test
    void aNoticeWithoutATimeIsNoPartOfAMessage() {
        assertThat(read("a.txt", """
                [18:05] <ann> the disk is full
                === bob_ is now known as bob
                [18:06] <bob> the backup is running
                [18:07] <ann> the logs are deleted
                """)).startsWith("ann: the disk is full");
    }
}
