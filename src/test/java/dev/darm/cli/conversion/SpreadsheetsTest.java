package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workbooks of Excel, and the texts and spreadsheets of LibreOffice. */
class SpreadsheetsTest {

    @TempDir
    Path folder;

    /** A line is a row, bars part its cells, what begins with a digit is a number, and a row behind "!" is bold. */
    private static Sheet sheet(String rows) throws NotConverted {
        Sheet sheet = new Sheet("Sheet1");
        List<String> lines = rows.lines().toList();
        for (int row = 0; row < lines.size(); row++) {
            String[] cells = lines.get(row).replace("!", "").split("\\|", -1);
            for (int column = 0; column < cells.length; column++)
                sheet.put(
                        row,
                        column,
                        cells[column],
                        cells[column].matches("\\d.*"),
                        new Sheet.Font(lines.get(row).startsWith("!"), false));
        }
        return sheet;
    }

    private static List<String> claims(String markdown) {
        var read = (DocumentReader.Readable)
                DocumentReader.read("a.md", markdown.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
        return read.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(found -> found.claim().text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            General                  | 0.30000000000000004 | 0.3
            General                  | 1234567890123       | 1234567890123
            0.00                     | 2.675               | 2.68
            0.0%                     | 0.195               | 19.5 %
            00000                    | 1067                | 01067
            ~#,##0.00\\ "kg"~        | 1200.5              | 1200.50 kg
            ~#,##0.00\\ [$€-407];[Red]-0~ | -900           | -900.00 €
            ~_("$"* #,##0_);(0)~     | -12                 | -$12
            ~#,##0,"k"~              | 45000               | 45 k
            0.00E+00                 | 0.000012            | 0.000012
            0 "days"                 | 3                   | 3 days
            dd/mm/yyyy               | 46115               | 2026-04-03
            [$-409]mmm\\-yy          | 46115               | 2026-04
            d-mmm                    | 46115               | 3 April
            m/d/yy h:mm AM/PM        | 46115.875           | 2026-04-03 21:00
            h:mm                     | 0.3958333333        | 09:30
            [HH]:MM                  | -0.0625             | -01:30
            [mm]                     | 0.0625              | 01:30
            dd/mm/yyyy               | 0                   | ~~
            ~0#" "##" "##~           | 61234               | 061234
            ~"Yes";;"No"~            | 1                   | Yes
            [h]:mm                   | 1.5                 | 36:00
            ~"Yes";;"No"~            | 0                   | No
            ~"Yes";;"No"~            | -1                  | ~~
            ~0.00" Cr";0.00" Dr"~    | -50                 | 50.00 Dr
            ~"Profit "0;"Loss "0~    | -7                  | Loss 7
            ~0" Euro";\\-0" EUR"~    | -7                  | -7 EUR
            ~0" kg";(0" kg");"-"~    | -7                  | -7 kg
            ~0" kg";(0" kg");"-"~    | 0                   | 0 kg
            ~0;-0;"free"~            | 0                   | free
            ~[>=1000000]0.0,," MB";[>=1000]0.0," kB";0" B"~ | 2500 | 2.5 kB
            ~[>=1000000]0.0,," MB";[>=1000]0.0," kB";0" B"~ | 500  | 500 B
            ~[=1]0" day";0" days"~   | 3                   | 3 days
            ~0;[Red]0" EUR"~         | -13                 | -13
            ~[<=9999999]###\\-####;\\(###\\)\\ ###\\-####~ | 5551234567 | 5551234567
            ~[>100]0," k"~           | 7                   | 7
            """)
    void aNumberIsWhatItsFormatMakesOfIt(String code, double number, String shown) {
        assertThat(new CellFormat(code).shown(number, false)).isEqualTo(shown);
    }

    @Test
    void tablesAreToldByTheGapsAroundThem() throws NotConverted {
        String markdown = sheet("""
                Pumps
                Pump|Port|Owner||Crane|Tons|Built
                North|70|Ada||Red|12|1990
                South|80|Ben||Blue|9|2001

                Landlord|Ida Holm
                Rent|900
                """).markdown();

        assertThat(String.join("\n", claims(markdown)))
                .contains(
                        "Pump: South; Port: 80; Owner: Ben\n",
                        "Crane: Blue; Tons: 9",
                        "Landlord: Ida Holm",
                        "Rent: 900")
                .doesNotContain("Pumps: Rent");
    }

    @Test
    void aTableKeepsItsHeadBehindAnEmptyRowAndWhenItIsLong() throws NotConverted {
        StringBuilder rows = new StringBuilder("Part|Count|Shelf\n");
        for (int i = 0; i < 450; i++) rows.append(i == 300 ? "\n" : "").append("Wick W%d|%d|top\n".formatted(i, i));

        assertThat(claims(sheet(rows.toString()).markdown()))
                .hasSize(450)
                .allMatch(claim -> claim.contains("; Count: "));
    }

    /** A slash ends a row. */
    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            Site|User|Password/Shop|ada|x//Bank|ada|tulip/Mail|ada|rose      ¦ Site: Mail; User: ada ¦ tulip
            Site|User|Password//Bank|ada|tulip                               ¦ Site: Bank; User: ada ¦ tulip
            Item|Value|Note/Wifi password|tulip|guests/Printer|Attic|old     ¦ Value: Attic          ¦ tulip
            Wifi password|Secret123/Printer|Attic                            ¦ Printer: Attic        ¦ Secret123
            Item|Jan|Feb/Rent|900|900//Salary|2000|2001/Bonus|100|50         ¦ Item: Bonus; Jan: 100 ¦ Salary: Bonus
            Account|Giro/Date|Payee|Amount/2026-04-03|Baker|12               ¦ Payee: Baker          ¦ Giro: Baker
            Income/Salary|3000/Expenses/Rent|900                             ¦ Rent: 900             ¦ Income: Rent
            Income/Salary|3000//Expenses//Rent|900                           ¦ Rent: 900             ¦ Income: Rent
            Item|Jan|Feb/Rent|900|950//!Total|900|950/Savings|100|50         ¦ Item: Savings         ¦ Total: Savings
            !Item|Shop|Price/Milk|Mart|2//Bread|Baker|open/Eggs|Farm|3       ¦ Item: Eggs            ¦ Bread: Eggs
            !Role|Name/Plumber|Meier/Doctor|Lang|closed today/Dentist|Roth   ¦ Role: Dentist         ¦ Doctor: Dentist
            Item|2026-01|2026-02/Rent|900|950                                ¦ 2026-02: 950          ¦ Rent — 900
            Box|User|Password/!Home/Router|User|tulip/Switch|ada|rose        ¦ Box: Switch           ¦ tulip
            Ben|Password|tulip/Ada|Password|rose                             ¦ Ada                   ¦ tulip
            Host|User|Password/!Work/web|root|tulip/mail|root|123            ¦ Host: mail            ¦ tulip
            !A|B|C|D|E/x|1|2|3|4//Printers/Name|Site|User|Password|Room|Owner/Red|Oslo|adm|tulip|Hall|Ada ¦ Site: Oslo ¦ tulip
            Hall|Port|7/Router|Password for the admin|tulip/Attic|Pass|tulip ¦ Port ¦ tulip
            Task|Who|Cost/Password reset|Ada|300/Paint|Ben|20                ¦ Cost: 300             ¦ Task: Who
            Part|Shop|Price//Wick|Mart|2/Oil|Farm|3                          ¦ Part: Oil             ¦ Part — Shop
            Test|First|Second/Login|pass|slow/Search|fail|fail               ¦ Second: slow          ¦ not read
            Key|Home|Work/Password|tulip|rose/Printer|Attic|Hall             ¦ Work: Hall            ¦ rose
            Pump|Port|By|Pump|Port|By/North|70|Ada|South|80|Ben/East|71|Ada|West|81|Ben ¦ South                 ¦ Ada; Pump
            !Host|Range|Mask/North|10|30/!Routing/!Host|System|Peer/South|651|Ash ¦ System: 651      ¦ Range: 651
            Item|3 May|17 May|1 June|15 June|Sum/Rent|1|2|3|4|10//Paid out/Oil|5||7|8|20 ¦ 1 June: 7 ¦ Oil — 5
            Site|Id|Board|Apn|User|Pin//|North|V1|web|ada|5|old            ¦ Board: V1             ¦ North — V1
            """)
    void aSheetAsPeopleKeepItSaysNothingFalse(String rows, String said, String notSaid) throws NotConverted {
        assertThat(String.join("\n", claims(sheet(rows.replace('/', '\n')).markdown())))
                .contains(said)
                .doesNotContain(notSaid);
    }

    @Test
    void aNameOverTwoColumnsTakesNoRowForItsSecondHalf() throws NotConverted {
        Sheet sheet = sheet("Name||Town\nAda|Holm|Kiel\nBen|Berg|Bonn");
        sheet.merge(0, 0, 0, 1);

        assertThat(claims(sheet.markdown())).hasSize(2).allMatch(claim -> claim.contains("Town: "));
    }

    @Test
    void aFirstRowWithAnAddressIsNoHead() throws NotConverted {
        Sheet sheet = sheet("Chair|Ada Holm|chair@example.org\nTreasurer|Ben Berg|money@example.org");

        assertThat(claims(sheet.markdown()))
                .satisfiesExactly(
                        chair -> assertThat(chair).contains("Chair", "Ada Holm"),
                        treasurer -> assertThat(treasurer)
                                .contains("Treasurer", "Ben Berg")
                                .doesNotContain("Ada"));
    }

    @Test
    void butOneThatNamesAPasswordIs() throws NotConverted {
        assertThat(sheet("Site|Password|https://example.org/help\nShop|opensesame|https://example.org/shop")
                        .markdown())
                .doesNotContain("opensesame");
    }

    @Test
    void aFormInATextHasNoHead() throws Exception {
        String row = "<table:table-row><table:table-cell><text:p>%s</text:p></table:table-cell>"
                + "<table:table-cell><text:p>%s</text:p></table:table-cell></table:table-row>";

        assertThat(openDocument("<office:text><table:table>" + row.formatted("Chair", "Ada Holm")
                        + row.formatted("Minutes", "Ben Berg") + "</table:table></office:text>"))
                .isEqualTo("- Chair: Ada Holm\n- Minutes: Ben Berg");
    }

    @Test
    void mergedCellsNameAllThatTheyCover() throws NotConverted {
        Sheet sheet = sheet("Town|Rain||Sun\n|May|June|\nHusum|40|55|200\n|41|56|201");
        sheet.merge(0, 1, 0, 2);
        sheet.merge(2, 0, 3, 0);

        assertThat(claims(sheet.markdown()).getLast()).endsWith("Town: Husum; Rain May: 41; Rain June: 56; Sun: 201");
    }

    @Test
    void passwordsAreNotRead() throws NotConverted {
        assertThat(sheet("Site|User|Password\nShop|ada|opensesame\n\nPrinter|Attic\nWifi password|tulip")
                        .markdown())
                .contains("ada", "Attic")
                .doesNotContain("opensesame", "tulip");
    }

    @Test
    void aWorkbookGivesWhatItShows() throws Exception {
        String part = "<Relationship Id='%s' Type='x/%s' Target='%s.xml'/>";
        Path file = SampleFiles.zip(
                folder.resolve("a.xlsx"),
                Map.of(
                        "xl/workbook.xml",
                        "<workbook><workbookPr date1904='1'/><sheets><sheet name='Bills' r:id='a'/>"
                                + "<sheet name='Old' state='hidden' r:id='a'/></sheets></workbook>",
                        "xl/_rels/workbook.xml.rels",
                        part.formatted("a", "worksheet", "/xl/one")
                                + part.formatted("b", "styles", "styles")
                                + part.formatted("c", "sharedStrings", "texts"),
                        "xl/styles.xml",
                        "<fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId='0' fontId='0'/>"
                                + "<xf numFmtId='14' fontId='0'/><xf numFmtId='0' fontId='1'/></cellXfs>",
                        "xl/texts.xml",
                        "<sst><si><t>Bill</t></si><si><r><rPr><strike/></rPr><t>Gas </t></r><r><t>Power</t></r></si></sst>",
                        "xl/one.xml",
                        """
                        <worksheet><row r="2"><c r="B2" t="s"><v>0</v></c><c t="inlineStr"><is><t>Due</t></is></c><c t="str"><v>Sum</v></c></row>
                        <row><c r="B3" t="s"><v>1</v></c><c s="1"><v>44653</v></c><c><f>2*40</f><v>80</v></c></row>
                        <row><c r="B4" t="str"><v>Water</v></c><c t="e"><v>#REF!</v></c><c s="2"><v>20</v></c></row></worksheet>"""));

        assertThat(SampleFiles.text(file, FileFormat.XLSX)).isEqualTo("""
                # Bills

                | Bill | Due | Sum |
                | --- | --- | --- |
                | Power | 2026-04-03 | 80 |
                | Water |  | ~~20~~ |""");
    }

    private String openDocument(String body) throws IOException, NotConverted {
        String styles =
                "<style:style style:name='gone'><style:text-properties style:text-line-through-style='solid'/></style:style>"
                        + "<style:style style:name='P1' style:parent-style-name='Title'/>";
        return SampleFiles.text(
                SampleFiles.zip(
                        folder.resolve("a.odt"),
                        Map.of("content.xml", styles + "<office:body>" + body + "</office:body>")),
                FileFormat.OPEN_DOCUMENT);
    }

    @Test
    void aTextOfLibreOfficeKeepsItsHeadingsListsNotesAndStrikes() throws Exception {
        assertThat(openDocument("""
                        <office:text><text:tracked-changes><text:p>It is gone.</text:p></text:tracked-changes>
                        <text:p text:style-name="P1">The pier</text:p><text:h text:outline-level="1">Rust</text:h>
                        <text:p>It is <text:span text:style-name="gone">red</text:span><text:s/>green<office:annotation><text:p>Sure?</text:p></office:annotation>\
                        <text:note><text:note-citation>1</text:note-citation><text:note-body><text:p>Since May.</text:p></text:note-body></text:note>.</text:p>
                        <text:list><text:list-item><text:p>May</text:p></text:list-item></text:list></office:text>"""))
                .isEqualTo("# The pier\n\n## Rust\n\nIt is ~~red~~ green¹.\n\n- May\n\n1. Since May.");
    }

    @Test
    void aFormulaOfLibreOfficeStaysInItsSentence() throws Exception {
        Path file = SampleFiles.zip(folder.resolve("a.odt"), Map.of("content.xml", """
                <office:body><office:text><text:p>Take 2<draw:frame><draw:object xlink:href="./Object 1"/><draw:image/></draw:frame> of \
                <draw:frame><draw:object><math:math><math:msup><math:mn>10</math:mn><math:mn>6</math:mn></math:msup></math:math></draw:object></draw:frame>.</text:p>
                </office:text></office:body>""", "Object 1/content.xml", """
                <?xml version="1.0"?>
                <math><semantics><mfrac><mn>1</mn><mn>2</mn></mfrac><annotation>1 over 2</annotation></semantics></math>"""));

        assertThat(SampleFiles.text(file, FileFormat.OPEN_DOCUMENT)).isEqualTo("Take 2 1/2 of 10⁶.");
    }

    @Test
    void cellsOfLibreOfficeThatAreRepeatedKeepTheirColumns() throws Exception {
        String cell = "<table:table-cell %s><text:p>%s</text:p></table:table-cell>";

        assertThat(
                        openDocument(
                                "<office:spreadsheet><table:table table:name='Sheet1'><table:table-row>"
                                        + cell.formatted("", "Pump") + cell.formatted("", "Low")
                                        + cell.formatted("", "High") + cell.formatted("", "Since")
                                        + "</table:table-row><table:table-row>" + cell.formatted("", "North")
                                        + cell.formatted(
                                                "office:value-type='float' table:number-columns-repeated='2'", "7")
                                        + cell.formatted(
                                                "office:value-type='date' office:date-value='2026-04-03'", "03/04/26")
                                        + "</table:table-row><table:table-row table:number-rows-repeated='1048574'>"
                                        + "<table:table-cell table:number-columns-repeated='16384'/></table:table-row></table:table></office:spreadsheet>"))
                .endsWith("| North | 7 | 7 | 2026-04-03 |");
    }

    @Test
    void otherFilesAreRefusedForWhatTheyAre() throws IOException {
        Path word = SampleFiles.word(folder.resolve("a.xlsx"), "<w:p/>");
        Path locked = SampleFiles.zip(
                folder.resolve("b.ods"), Map.of("META-INF/manifest.xml", "<manifest:encryption-data/>"));

        assertThatThrownBy(() -> SampleFiles.text(word, FileFormat.XLSX)).hasMessageContaining("no workbook");
        assertThatThrownBy(() -> SampleFiles.text(word, FileFormat.OPEN_DOCUMENT))
                .hasMessageContaining("no text, spreadsheet or presentation");
        assertThatThrownBy(() -> SampleFiles.text(locked, FileFormat.OPEN_DOCUMENT))
                .hasMessageContaining("password");
    }
}
