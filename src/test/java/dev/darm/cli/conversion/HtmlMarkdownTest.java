package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Markdown HTML becomes. */
class HtmlMarkdownTest {

    private static String markdown(String html) {
        return HtmlMarkdown.ofPage(Jsoup.parse(html));
    }

    /** The claims that a node reads in a page, each behind its headings and a bar. */
    private static List<String> claims(String html) {
        byte[] text = markdown(html).getBytes(StandardCharsets.UTF_8);
        var read = (DocumentReader.Readable) DocumentReader.read("page.md", text, Instant.EPOCH);
        return read.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(found -> found.heading() + " | " + found.claim().text())
                .toList();
    }

    @Test
    void headingsParagraphsAndLinksStay() {
        assertThat(markdown("""
                        <h1>The <em>pier</em></h1> <p>It is <a href="/long">240 m</a>
                        long.</p>Loose text<h3>Rust</h3>""")).isEqualTo("# The pier\n\nIt is 240 m long.\n\nLoose text\n\n### Rust");
    }

    @Test
    void listsStayListsAtEveryDepth() {
        assertThat(markdown("<ul><li>one<ol><li>deep</li><li>deeper</li></ol></li><li><p>two</p></li></ul>"))
                .isEqualTo("- one\n  1. deep\n  2. deeper\n- two");
    }

    @Test
    void aTableKeepsItsHeadAndRepeatsWhatSpansRows() {
        assertThat(markdown("""
                        <table><thead><tr><th>Pump</th><th>Port</th></tr></thead>
                        <tr><td rowspan=2>North</td><td>70|80</td></tr><tr><td><b>71</b></td></tr></table>""")).isEqualTo("| Pump | Port |\n| --- | --- |\n| North | 70\\|80 |\n| North | 71 |");
    }

    @Test
    void aFirstRowWithAValueIsNoHead() {
        assertThat(
                        claims(
                                "<h1>Pottery</h1><table><tr><td>Channel</td><td>#pottery</td></tr><tr><td>Manager</td><td>Ada Brill</td></tr></table>"))
                .anyMatch(claim -> claim.matches(".*Channel\\W+pottery"))
                .anyMatch(claim -> claim.matches(".*Manager\\W+Ada Brill"));
    }

    @Test
    void aPageOfWikiJsHasItsTitleInAComment() {
        assertThat(HtmlMarkdown.titleInAComment(Jsoup.parse("<!--\ntitle: Kilns\neditor: code\n-->\n<h1>Heat</h1>")))
                .contains("Kilns");
        assertThat(HtmlMarkdown.titleInAComment(Jsoup.parse("<!-- made by hand --><h1>Heat</h1>")))
                .isEmpty();
    }

    @Test
    void theFirstRowIsTheHeadOfATableWithoutOne() {
        assertThat(markdown("<table><tr><td>Pump</td><td>Port</td></tr><tr><td>North</td><td>70</td></tr></table>"))
                .startsWith("| Pump | Port |\n| --- | --- |\n");
    }

    @Test
    void aTableOfOneThingIsAListOfItsProperties() {
        assertThat(markdown(
                        "<table><tr><th>Length</th><td>240 m</td></tr><tr><th>Built</th><td>1902</td></tr></table>"))
                .isEqualTo("- Length: 240 m\n- Built: 1902");
    }

    @Test
    void aTableThatLaysOutAPageIsNone() {
        assertThat(markdown("<table><tr><td><h2>Left</h2><p>a</p></td><td><p>b</p></td></tr></table>"))
                .isEqualTo("## Left\n\na\n\nb");
    }

    @Test
    void struckOutTextStaysStruckOut() {
        assertThat(markdown("<p>The port is <s>7070</s> 9090.</p><del><p>Gone.</p></del>"))
                .isEqualTo("The port is ~~7070~~ 9090.\n\n~~Gone.~~");
    }

    @Test
    void codeStaysCode() {
        assertThat(markdown("<p>Run <code>a  b</code>:</p><pre><span>x = 1</span>\n  y\n</pre>"))
                .isEqualTo("Run `a b`:\n\n```\nx = 1\n  y\n```");
    }

    @Test
    void textThatLooksLikeMarksIsEscaped() {
        assertThat(markdown("<p># 1 of 2</p><p>a_b * c, *d* &lt;b> &amp;amp;</p><p>1. May</p>"))
                .isEqualTo("\\# 1 of 2\n\na_b * c, \\*d\\* \\<b> \\&amp;\n\n1\\. May");
    }

    @Test
    void anExponentIsNoDigitOfItsBase() {
        assertThat(markdown("<p>10<sup>6</sup> m<sup>2</sup>, the 1<sup>st</sup>, 2<sup>k</sup></p>"))
                .isEqualTo("10⁶ m², the 1st, 2^k");
    }

    @Test
    void whatSteersAPageIsLeftOut() {
        assertThat(markdown("""
                        <header>Shop</header><nav>Home</nav><main><h1>Pier<a class=headerlink>¶</a></h1>
                        <p>A long text about the pier.</p><script>x</script><p hidden>no</p></main><footer>2026</footer>""")).isEqualTo("# Pier\n\nA long text about the pier.");
    }

    @Test
    void termsAreSaidWithWhatTheyMean() {
        assertThat(markdown("<dl><dt>Pier</dt><dd>A bridge that ends.</dd><dt>Quay</dt><dd>A wall.</dd></dl>"))
                .isEqualTo("- Pier: A bridge that ends.\n- Quay: A wall.");
    }

    @Test
    void codeInAnItemADefinitionOrAQuotationDoesNotSwallowWhatFollows() {
        for (String around : List.of(
                "<ol><li>%s</li></ol>",
                "<dl><dt>Start</dt><dd>%s</dd></dl>",
                "<blockquote><p>Try it.</p>%s</blockquote>",
                "<blockquote><ul><li>Try it.%s</li></ul></blockquote>"))
            assertThat(claims("<h1>Pier</h1>" + around.formatted("<pre>pump on</pre>") + "<p>The gate is red.</p>"))
                    .as(around)
                    .contains("Pier | The gate is red.");
    }

    @Test
    void aHintInABoxIsNoTable() {
        String besidePicture = "<table><tr><td rowspan=2><img src=a.png></td><th>Warning</th></tr>"
                + "<tr><td><p>The planks are wet.</p></td></tr></table>";
        String oneRow = "<table><tr><td>Note</td><td>The gate is red.</td></tr></table>";

        assertThat(claims("<h1>Pier</h1>" + besidePicture + oneRow))
                .containsExactly("Pier | The planks are wet.", "Pier | The gate is red.");
    }

    @Test
    void aPropertyHasOneColon() {
        assertThat(markdown("<table><tr><th>Length:</th><td>240 m</td></tr></table>"))
                .isEqualTo("- Length: 240 m");
    }

    @Test
    void everySentenceOfADefinitionStandsUnderItsTermsAndNoOtherDoes() {
        assertThat(claims("""
                        <h1>Pump</h1><dl><dt>-d</dt><dt>--drain</dt><dd><p>Empties the tank.</p><p>The default is off.</p></dd>
                        <dt>--fill</dt><dd>Fills the tank.</dd></dl><p>All options are read once.</p>"""))
                .containsExactly(
                        "Pump › -d, --drain | -d, --drain: Empties the tank.",
                        "Pump › -d, --drain | The default is off.",
                        "Pump | --fill: Fills the tank.",
                        "Pump | All options are read once.");
    }

    @Test
    void termsWithinADefinitionStandBelowItsTermAndALongOneIsCut() {
        String term = "Tank(" + "litres, ".repeat(12) + "lid)";

        assertThat(markdown("<h1>Pump</h1><dl><dt>" + term + "</dt><dd><p>Holds water.</p>"
                        + "<dl><dt>fill()</dt><dd>Fills it. Never fails.</dd></dl></dd></dl><h2>Rust</h2>"))
                .isEqualTo("# Pump\n\n## Tank\n\n" + term
                        + ": Holds water.\n\n### fill()\n\nfill(): Fills it. Never fails.\n\n## Rust");
    }

    @Test
    void aDefinitionWithinAnItemGetsNoHeading() {
        assertThat(markdown("<h1>Pump</h1><ul><li>Parts<dl><dt>Lid</dt><dd>Is red. Is round.</dd></dl></li></ul>"))
                .isEqualTo("# Pump\n\n- Parts\n  - Lid: Is red. Is round.");
    }

    @Test
    void aCellThatNamesAThingAndDescribesItIsADefinition() {
        assertThat(markdown("""
                        <table><tr><th><p>Field</p><p>Meaning</p></th></tr>
                        <tr><td><p>depth</p><p>Metres of water</p></td></tr></table>""")).isEqualTo("- depth: Metres of water");
    }

    @Test
    void theTitleOfAHintDoesNotHoldBehindIt() {
        assertThat(claims("""
                        <h1>Pier</h1><div class=tip><h3 class=title>Tip</h3><p>The planks are wet.</p></div>
                        <p>The gate is red.</p>""")).contains("Pier | The gate is red.");
    }

    @Test
    void menusThatAreNotMarkedAsSuchAreLeftOut() {
        assertThat(markdown("""
                        <p><a href=a>Home</a> | <a href=b>Ships</a> | <a href=c>Write to us</a></p>
                        <p>Next: <a href=d rel=next>The quay</a>, Up: <a href=e rel=up>The harbour</a></p>
                        <h1>Pier <a href=#pier>¶</a></h1>
                        <ul><li><a href=#a>1 Wood</a><li><a href=#b>2 Rust</a><li><a href=#c>3 Paint</a></ul>
                        <table class=index-cp><tr><td>Oak<td>Wood<tr><td>Red<td>Paint</table>""")).isEqualTo("# Pier");
    }

    @Test
    void linksWithValuesBehindThemAreNoContents() {
        assertThat(
                        markdown(
                                "<h1>Pier</h1><ul><li><a href=#a>length</a>: 40<li><a href=#b>width</a>: 3<li><a href=#c>piles</a>: 12</ul>"))
                .contains("length: 40");
    }

    @Test
    void linksThatSaySomethingStay() {
        assertThat(markdown("""
                        <p><a href=a>Ada</a>, <a href=b>Bo</a>, <a href=c>Cy</a></p>
                        <p>The pier ends at <a href=d rel=next>the quay</a>.</p><p>It is made of:</p>
                        <ul><li><a href=#a>oak</a><li><a href=#b>iron</a><li><a href=#c>tar</a></ul>"""))
                .isEqualTo("Ada, Bo, Cy\n\nThe pier ends at the quay.\n\nIt is made of:\n\n- oak\n- iron\n- tar");
    }

    @Test
    void aBoxOfFactsKeepsItsTitlesAndNumbersStayApartFromTheWordsBeforeThem() {
        assertThat(HtmlMarkdown.ofPage(Jsoup.parse("""
                <table><tr><th colspan=2>Area</th></tr><tr><th>Total</th><td>41 km²</td></tr></table>
                <ul><li><span>kcal</span>310</li><li><span>12.</span>99</li><li>1 onion<div>finely chopped</div></li></ul>
                <ol class="references"><li><cite>Retrieved 4 May 2015.</cite></li></ol>"""))).isEqualTo("""
                |  |  |
                | --- | --- |
                | **Area** |  |
                | Total | 41 km² |

                - kcal 310
                - 12.99
                - 1 onion, finely chopped""");
    }

    @Test
    void aFigureStaysApartFromTheWordsOfTheNextElement() {
        assertThat(markdown("<div><time>10:15</time><span>Briefing at the gate.</span></div>"))
                .isEqualTo("10:15 Briefing at the gate.");
        assertThat(markdown("<p><b>H2</b><i>Open</i> and <b>1</b><i>st</i></p>"))
                .isEqualTo("H2Open and 1st");
    }

    @Test
    void aFirstRowThatBeginsWithAnAmountAsTheOthersDoIsNoHead() {
        assertThat(markdown("<table><tr><td>300 g<td>Leeks<tr><td>2 pieces<td>Potatoes</table>")
                        .lines()
                        .skip(2))
                .containsExactly("| 300 g | Leeks |", "| 2 pieces | Potatoes |");
    }

    @Test
    void headsAtTheSideNameNoColumnsUnlessTheCornerIsEmpty() {
        String tuesday = "<tr><th>Tuesday</th><td>9 to 17</td><td>Ines</td></tr></table>";

        assertThat(claims("<table><tr><th>Monday</th><td>closed</td><td>nobody</td></tr>" + tuesday))
                .containsExactly(" | Monday — closed — nobody", " | Tuesday — 9 to 17 — Ines");
        assertThat(claims("<table><tr><th></th><td>Hours</td><td>Guard</td></tr>" + tuesday))
                .containsExactly(" | Tuesday — Hours: 9 to 17; Guard: Ines");
    }

    @Test
    void thePageOfALogOfIrcIsAChat() {
        String row =
                "<tr id='t2026-03-04T09:0%d:00'><th class=nick>%s</th><td class=text>%s</td><td class=time>09:00</td></tr>";

        assertThat(claims("<table class=irclog><tr><td class=join colspan=2>*** ben has joined</td><td>08:59</td></tr>"
                        + row.formatted(1, "anna", "is the oven repaired?")
                        + row.formatted(2, "ben", "yes, it works again since noon")
                        + row.formatted(3, "cleo", "the van is booked for Friday")
                        + "</table>"))
                .containsExactly(
                        "ben › is the oven repaired? › 2026-03-04 09:02 | ben: yes, it works again since noon",
                        "cleo › 2026-03-04 09:03 | cleo: the van is booked for Friday");
    }

    @Test
    void nothingThatIsStruckOutIsClaimed() {
        assertThat(String.join("\n", claims("""
                        <table><tr><th>Pump</th><th>Port</th></tr><tr STRUCK><td>North</td><td>70</td></tr>
                        <tr><td>South</td><td>80</td></tr></table>
                        <ul STRUCK><li>The gate of the harbour is <s>very</s> red.</li></ul>
                        <blockquote STRUCK>The crane of the harbour is red.</blockquote>
                        <p>The shed listens on <code>port <del>70</del>90</code> since May.</p>
                        """.replace("STRUCK", "style='text-decoration: line-through'"))))
                .contains("South", "port 90")
                .doesNotContain("70", "red");
    }

    @Test
    void aFormulaKeepsItsValue() {
        assertThat(markdown("""
                        <p>Add <math><semantics><mrow><mn>1</mn> <mfrac><mn>3</mn><mn>4</mn></mfrac></mrow>
                        <annotation>other</annotation></semantics></math> of <math><msup><mn>2</mn><mi>k</mi></msup></math>.</p>""")).isEqualTo("Add 1 3/4 of 2^k.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            <ul><li><div class='checkbox checkbox-off'></div> <span>The rent is paid.</span></li></ul>  ¦ To do: The rent is paid.
            <ul><li><input type=checkbox> It is oiled.<li><label><input type=checkbox checked> It is washed.</label></ul> ¦ - To do: It is oiled. - Done: It is washed.
            <form><ul><li><input type=checkbox> By mail</ul></form><ul><li><input type=checkbox id=menu> Guides</ul> ¦ - By mail - Guides
            <style>.c1{color:red}.c2,.c3{text-decoration:line-through}</style><p>It costs <span class='c1 c3'>40</span> <span class=c1>65</span> euros.</p> ¦ It costs ~~40~~ 65 euros.
            <style>.a:hover,.is-checked{text-decoration:line-through}@media print{.b{text-decoration:line-through}}</style><p class='a b is-checked'>It is washed.</p> ¦ It is washed.
            <style>/* a */ .price{text-decoration:line-through}.price.now{text-decoration:none}</style><p>It costs <span class=price>40</span> <span class='price now'>65</span> euros.</p> ¦ It costs ~~40~~ 65 euros.
            <style>td.a{text-decoration:line-through}.b{/* text-decoration:line-through */}@media print{.x{color:red}.c{text-decoration:line-through}}</style><p class='a b c'>It is new.</p><p>So is this.</p> ¦ It is new. So
            <ul class='inline-task-list'><li class=checked>It is washed.</li><li><p>It is oiled.</p></li></ul> ¦ - It is washed. - To do: It is oiled.
            <ac:task-list><ac:task><ac:task-id>7</ac:task-id><ac:task-status>incomplete</ac:task-status><ac:task-body>It is oiled.</ac:task-body></ac:task></ac:task-list> ¦ - To do: It is oiled.
            <span class=selected-value>2</span><span class=selected-value>4</span>                      ¦ 2, 4
            <p>It ends on <time datetime='2027-03-31' /> at noon.</p>                                   ¦ ends on 2027-03-31 at noon
            <p>See <ac:link><ri:page ri:content-title='Heating' /></ac:link> for more.</p>              ¦ See Heating for more.
            <table><tr><th>Van<th>Insured<tr><td>Red<td><img class=emoticon-tick><tr><td>Blue<td><img class=emoticon-error></table> ¦ | Red | yes | | Blue | no |
            <table><tr><th>Van<th>Note<tr><td>Red<td><img class=emoticon-error> insured</table>         ¦ | Red | insured |
            <table><tr><th>Room<th>Lockers<tr><td>Ash<td><ul><li>12<li>15</ul></table>                  ¦ | Ash | 12, 15 |
            <table><tr><th>Task<th>State<tr><td><p>Ada<p>Ben<p>Cy<td><p>New<p>York</table>              ¦ | Ada, Ben, Cy | New York |
            <table><tr><td><b>Chair</b><td>Ada<tr><td><b>Minutes</b><td>Ben</table>                     ¦ - Chair: Ada - Minutes: Ben
            <table><tr><td><b>Role</b><td><b>Name:</b><tr><td><b>Chair</b><td>Ada</table>               ¦ | Role | Name | | --- | --- | | Chair | Ada |
            <table><tr><td>Case<td colspan=2>Login<tr><td>Actor<td colspan=2>Clerk<tr><td>Id<td colspan=2>7<tr><td>Day<td colspan=2>Monday<tr><td>Flow<td>Asks<td>Shows</table> ¦ - Case: Login - Actor: Clerk - Id: 7 - Day: Monday - Flow: Asks — Shows
            <table><tr><td colspan=2>Board<tr><td>Chair<td>Ada<tr><td>Minutes<td>Ben</table>            ¦ | **Board** | | | Chair | Ada |
            <table><tr><td colspan=3>Refused<tr><td>Firm<td>Price<td>Term<tr><td>Acme<td>3<td>May</table> ¦ | Term | | --- | --- | --- | | **Refused** | | | | Acme
            <table><tr><th>Set<td>6<td>6<td colspan=2>4<tr><th>Match<td>1<td>2<td>3<td>4</table>        ¦ | Set | 6 | 6 | 4 | |
            <p>It is <ac:structured-macro><ac:parameter ac:name=key>OPS-12</ac:parameter><ac:parameter ac:name=server>x</ac:parameter></ac:structured-macro> now.</p> ¦ It is OPS-12 now.
            """)
    void whatWikisAndFormsShowWithoutWordsIsSaid(String html, String said) {
        assertThat(HtmlMarkdown.ofPage(Jsoup.parse(html, "", HtmlMarkdown.xhtml()))
                        .replaceAll("\\s+", " "))
                .contains(said);
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, UTF-8", "ISO-8859-1, windows-1252", "UTF-8, windows-1252", "ISO-8859-13, ISO-8859-13"})
    void aPageIsReadInTheEncodingThatItHasWhereItNamesALikeOne(String named, String real) throws IOException {
        String words = "Ivo\u2019s boat lies in K\u00F6ge.";
        byte[] page = "<meta charset=%s><p>%s".formatted(named, words).getBytes(real);

        assertThat(HtmlMarkdown.ofPage(HtmlMarkdown.parse(page))).isEqualTo(words);
    }
}
