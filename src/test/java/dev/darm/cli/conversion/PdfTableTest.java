package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.conversion.PdfLine.Cell;
import dev.darm.cli.conversion.PdfLine.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Pages are typed here: a letter is five points wide, a line twelve high, and three spaces part cells. */
class PdfTableTest {

    private static final int LETTER = 5;

    @Test
    void aHeadOfSeveralLinesAndFewerCellsNamesTheColumns() {
        assertThat(markdown("""
                          Water lifted    Hours of
                          (litres)        work
                North     70              12
                South     80              14
                West      n.a.            9
                """)).isEqualTo("""
                |  | Water lifted (litres) | Hours of work |
                | --- | --- | --- |
                | North | 70 | 12 |
                | South | 80 | 14 |
                | West | n.a. | 9 |""");
    }

    @Test
    void aHeadWhoseCellsStandOneAfterTheOtherInTheFileIsPutTogether() {
        List<PdfLine> lines = new ArrayList<>(List.of(
                line(1, 0, "Pump"),
                line(1, 0, "          Water"),
                line(1, 1, "          lifted"),
                line(1, 0, "                    Hours")));
        lines.addAll(page(1, 2, "North     70        12\nSouth     80        14\n"));

        assertThat(SampleFiles.printed(lines)).startsWith("| Pump | Water lifted | Hours |\n");
    }

    @Test
    void aRowOfDataIsNeverTheHead() {
        assertThat(markdown("North     70     12\nSouth     80     14\nWest      75     9\n"))
                .startsWith("|  |  |  |\n| --- | --- | --- |\n| North | 70 | 12 |");
        assertThat(markdown("North     red      oak\nSouth     green    pine\nWest      red      ash\n"))
                .startsWith("|  |  |  |\n| --- | --- | --- |\n| North | red | oak |");
    }

    @Test
    void accountsKeepTheirYearsOverBothColumnsOfEachAndBehindASubtotal() {
        List<PdfLine> lines = new ArrayList<>(page(1, 0, """
                                 Year 2026              Year 2025
                                      £          £           £          £
                Sales                         410.38                 414.74
                Seeds            180.40                 166.00
                Twine            132.37                 156.89
                                              312.77                 322.89
                """));
        lines.addAll(page(1, 12, """
                Rents            522.00                 519.00
                Water            731.08                 933.76
                Profit                        105.61                 397.25
                """));

        assertThat(SampleFiles.printed(lines).lines())
                .contains("| Twine | 132.37 |  | 156.89 |  |", "| Subtotal |  | 312.77 |  | 322.89 |")
                .containsSubsequence(
                        "|  | Year 2026 | Year 2026 | Year 2025 | Year 2025 |",
                        "|  | Year 2026 | Year 2025 |",
                        "| Water | 731.08 | 933.76 |");
    }

    @Test
    void aSumWithoutANameIsNotOneMoreAmountOfTheLastItem() {
        assertThat(markdown("""
                          Spring    Autumn
                Seeds     180.40    166.00
                Twine     132.37    156.89
                          312.77    322.89
                """)).endsWith("| Subtotal | 312.77 | 322.89 |");
    }

    @Test
    void aLineWithALabelThatManyOthersHaveIsNoHeadingThoughItIsLarger() {
        List<PdfLine> lines = new ArrayList<>(page(1, 0, "Pick: Late September\n".repeat(6)));
        PdfLine one = line(1, 8, "Pick: Early October");
        lines.add(new PdfLine(1, one.depth(), one.y(), one.left(), one.right(), 12, false, false, one.cells()));

        assertThat(SampleFiles.printed(lines)).doesNotContain("#");
    }

    @Test
    void aTableKeepsItsHeadOnTheNextPage() {
        List<PdfLine> lines = new ArrayList<>(page(1, 0, """
                Pump      Colour   Wood
                -----------------------
                North     red      oak
                South     green    pine
                """));
        lines.addAll(page(2, 0, "West      blue     ash\n"));

        assertThat(SampleFiles.printed(lines)).endsWith("""
                | South | green | pine |

                | Pump | Colour | Wood |
                | --- | --- | --- |
                | West | blue | ash |""");
    }

    @Test
    void aRowWithAnEmptyCellOrALongOneStaysARowAndAWrappedCellOneCell() {
        assertThat(markdown("""
                Pump       Litres   Remark
                North      70       painted in May and
                                    again in June
                South               idle
                Northeast  75       new
                West       60       old
                """)).endsWith("""
                | North | 70 | painted in May and again in June |
                | South |  | idle |
                | Northeast | 75 | new |
                | West | 60 | old |""");
    }

    @Test
    void aHeadInTheMiddleBelongsToFiguresAtTheEdge() {
        assertThat(markdown("""
                Pump      Flow         Age
                North          70      12
                South          80      14
                West           75      19
                """)).startsWith("| Pump | Flow | Age |\n| --- | --- | --- |\n| North | 70 | 12 |");
    }

    @Test
    void aCaptionAndTheTextAroundStayText() {
        assertThat(markdown("""
                The pumps of the pier were counted in the spring.
                Table 2: Pumps
                Pump      Flow     Age
                North     70       12
                South     80       14
                Both of them are to be painted before the winter.
                """))
                .contains("Table 2: Pumps\n\n| Pump | Flow | Age |")
                .endsWith("| South | 80 | 14 |\n\nBoth of them are to be painted before the winter.");
    }

    @Test
    void aTableRightBelowAnotherHasItsOwnHead() {
        assertThat(markdown("""
                Pump      Flow     Age
                North     70       12
                South     80       14
                Boat      Seats    Oars
                Gull      4        2
                Tern      6        4
                """)).contains("| South | 80 | 14 |\n\n| Boat | Seats | Oars |");
    }

    @Test
    void aTitleBetweenRowsIsARowHoweverLongAndAWideValueStandsInOneColumn() {
        assertThat(markdown("""
                Boat      Now             Before
                Gull             1.10            1.20
                Boats with a mast and a sail
                Tern             2.10            2.20
                Swan      40.1 - 40.2     41.1 - 41.2
                """)).endsWith("""
                | Gull | 1.10 | 1.20 |
                | Boats with a mast and a sail |  |  |
                | Tern | 2.10 | 2.20 |
                | Swan | 40.1 - 40.2 | 41.1 - 41.2 |""");
    }

    @Test
    void onAFormValuesFindTheirLabelsInWhateverOrderTheyAreDrawn() {
        List<PdfLine> drawn = List.of(
                line(1, 3, "               Jan 31, 2026"),
                line(1, 2, "               Net 30 days"),
                line(1, 3, "Due Date:"),
                line(1, 2, "Terms:"),
                line(1, 0, "Invoice No.    3006       Customer    47"));

        assertThat(SampleFiles.printed(PdfOrder.of(drawn))
                        .replace("- ", "")
                        .lines()
                        .filter(line -> !line.isEmpty()))
                .containsExactly("Invoice No.: 3006", "Customer: 47", "Terms: Net 30 days", "Due Date: Jan 31, 2026");
    }

    @Test
    void columnsOfRunningTextKeepTheirOrder() {
        List<PdfLine> drawn = new ArrayList<>(page(1, 0, "the left one has these words:\n".repeat(5)));
        drawn.addAll(page(1, 0, (" ".repeat(40) + "12 more stand on the right side\n").repeat(5)));

        assertThat(PdfOrder.of(drawn)).isEqualTo(drawn);
    }

    @Test
    void aLineThatEndsWithAPriceOrATimeIsAnEntryOfItsOwn() {
        assertThat(markdown("Garlic bread £2\nFish with chips\nor salad £5.50\nMonday 11-9pm\nTuesday 11-8pm\n"))
                .isEqualTo("Garlic bread £2\n\nFish with chips or salad £5.50\n\nMonday 11-9pm\n\nTuesday 11-8pm");
    }

    @Test
    void aSentenceGoesOnBehindATimeAndARowOfWordsAmongFiguresIsARow() {
        assertThat(markdown("No music is played after 10 pm\nMonday to Friday unless all agree.\n"))
                .doesNotContain("\n");
        assertThat(
                        markdown(
                                "Name    Room    Phone\nAda     Red     none\nBen     12      4711\nCy      13      4712\nDan     14      4713\n"))
                .startsWith("| Name | Room | Phone |\n| --- | --- | --- |\n| Ada | Red | none |");
    }

    @Test
    void aHeadInCapitalsBeginsTheNextTableAndOneRowBelowItIsEnough() {
        assertThat(markdown("""
                CLERK     ORDER     TERMS
                Ida       AB-11     net
                COUNT     ARTICLE   PRICE
                16        Bench     $20.00
                2         Lamp      $5.00
                """))
                .contains(
                        "| CLERK | ORDER | TERMS |\n| --- | --- | --- |\n| Ida | AB-11 | net |\n\n| COUNT | ARTICLE | PRICE |");
    }

    @Test
    void aHyphenBeforeAndStays() {
        assertThat(markdown("Alle haben ein Rede-\nund Antragsrecht.\n")).contains("Rede- und");
    }

    @Test
    void twoAddressesBesideEachOtherAreNoTable() {
        List<PdfLine> lines = new ArrayList<>(page(1, 0, "FROM            TO\nElm Works\nMill Lane\nNorby\n"));
        lines.addAll(page(1, 1, "                Ash Hall\n                Pier Road\n                Sudby\n"));

        assertThat(SampleFiles.printed(lines)).contains("Elm Works Mill Lane Norby", "Ash Hall Pier Road Sudby");
    }

    @Test
    void rowsWithoutANameAreNoHeadAndASumIsARowOfItsOwn() {
        assertThat(markdown("""
                Part     Time     Price
                         8:00     12.00 USD
                Talks    9:00     20.00 USD
                Tours    9:40     30.00 USD
                                  Total: 62.00 USD
                """))
                .startsWith("| Part | Time | Price |")
                .endsWith("| Tours | 9:40 | 30.00 USD |\n| Total |  | 62.00 USD |");
    }

    @Test
    void aTotalBelowThePricesIsNotThatOfTheLastArticle() {
        assertThat(markdown("""
                Item     Qty     Price      Amount
                Bench    2       20.00      40.00
                Lamp     1       5.00       5.00
                Rope     3       1.00       3.00
                                 Total      48.00
                """)).endsWith("| Total |  |  | 48.00 |");
    }

    @Test
    void aWholePageInLettersOfOneWidthIsCodeOnlyWhereItLooksSo() {
        assertThat(typed("Latte $3.10\nMocha $3.95\n")).isEqualTo("Latte $3.10\n\nMocha $3.95");
        assertThat(typed("int latte = 310;\nreturn latte;\n")).startsWith("```");
    }

    private static String typed(String text) {
        return SampleFiles.printed(page(1, 0, text).stream()
                .map(line -> new PdfLine(
                        1, line.depth(), line.y(), line.left(), line.right(), line.size(), false, true, line.cells()))
                .toList());
    }

    @Test
    void anArticleInTheLettersOfItsTextIsAHeading() {
        assertThat(markdown("The club is called Wren.\nARTICLE II\nMEMBERS\nAnybody may join the club.\n"))
                .contains("# ARTICLE II MEMBERS\n\nAnybody");
    }

    private static String markdown(String typed) {
        return SampleFiles.printed(page(1, 0, typed));
    }

    private static List<PdfLine> page(int page, int firstRow, String typed) {
        List<PdfLine> lines = new ArrayList<>();
        typed.lines().forEach(text -> lines.add(line(page, firstRow + lines.size(), text)));
        return lines;
    }

    private static PdfLine line(int page, int row, String typed) {
        List<Cell> cells = Pattern.compile("\\S+(?: {1,2}\\S+)*")
                .matcher(typed)
                .results()
                .map(found -> cell(70 + LETTER * found.start(), found.group()))
                .toList();
        double y = 300 + 12 * row;
        return new PdfLine(
                page, y / 842, y, cells.getFirst().left(), cells.getLast().right(), 10, false, false, cells);
    }

    static Cell cell(double left, String text) {
        return new Cell(Pattern.compile("\\S+")
                .matcher(text)
                .results()
                .map(word -> new Word(left + LETTER * word.start(), left + LETTER * word.end(), word.group()))
                .toList());
    }
}
