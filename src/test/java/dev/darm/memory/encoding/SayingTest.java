package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.SaidAt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import org.junit.jupiter.api.Test;

/** Pairs of sentences that disagree, and pairs that only look like it, by kind. */
class SayingTest {

    private record Pair(String kind, String one, String other) {

        boolean disagrees() {
            return Saying.of(one).disagrees(Saying.of(other));
        }
    }

    /** The pairs of a file, those that disagree first. */
    private static List<List<Pair>> pairs(String file) throws IOException {
        List<Pair> disagree = new ArrayList<>();
        List<Pair> agree = new ArrayList<>();
        List<Pair> now = disagree;
        for (String line : Files.readAllLines(Path.of("src/test/resources/agent", file))) {
            if (line.startsWith("---")) now = agree;
            if (line.startsWith("#") || line.startsWith("---")) continue;
            String[] parts = line.split("\\s*\\|\\s*");
            now.add(new Pair(parts[0], parts[1], parts[2]));
        }
        return List.of(disagree, agree);
    }

    @Test
    void twoValuesOfOneThingDisagreeAndTwoThingsDoNot() throws IOException {
        List<List<Pair>> pairs = pairs("two-values.txt");
        Map<String, List<Pair>> missed = new TreeMap<>();
        for (Pair pair : pairs.getFirst())
            if (!pair.disagrees())
                missed.computeIfAbsent(pair.kind(), none -> new ArrayList<>()).add(pair);

        assertThat(pairs.getLast()).hasSizeGreaterThan(70).noneMatch(Pair::disagrees);
        assertThat(pairs.getFirst()).hasSizeGreaterThan(75);
        assertThat(missed.values().stream().mapToInt(List::size).sum())
                .as("missed, by kind: %s", missed)
                .isLessThanOrEqualTo(pairs.getFirst().size() / 20);
    }

    @Test
    void whicheverIsAskedFirstTheyDisagree() throws IOException {
        for (List<Pair> some : pairs("two-values.txt"))
            assertThat(some)
                    .allMatch(pair -> pair.disagrees() == new Pair(pair.kind(), pair.other(), pair.one()).disagrees());
    }

    @Test
    void aNumberWithTooManyDigitsIsNoTimeOfDay() {
        Saying shop = Saying.of("Der Laden schliesst um halb 8.");

        assertThat(shop.disagrees(Saying.of("Der Laden schliesst um halb 9."))).isTrue();
        assertThat(shop.disagrees(Saying.of("Der Laden schliesst um halb 99999999999.")))
                .isFalse();
    }

    @Property(tries = 500)
    void whateverTextsSayTheyAreReadAndAgreeWithThemselves(@ForAll("texts") String one, @ForAll("texts") String other) {
        Saying.of(one).disagrees(Saying.of(other));
        HeadingScope.tellApart(one, other, other, one);
        Change.outdates(one, other);
        Change.withoutValues(one);
        SaidAt.of(one);

        assertThat(Saying.of(one).disagrees(Saying.of(one))).isFalse();
        assertThat(HeadingScope.tellApart(one, other, one, other)).isFalse();
        assertThat(Saying.of(one).isSure() && one.length() > Saying.LONGEST).isFalse();
    }

    /** What these rules know, mixed, and now and then one sign again and again. */
    @Provide
    Arbitrary<String> texts() {
        Arbitrary<String> known = Arbitraries.of(
                ("The pool opens|The price of the ticket is|Tom is the treasurer|Der Laden schliesst|half past|um halb|at|um|in|since|on|not|the|is|no"
                                + "|eight|zwei|May|march|12 May 2026|Sonntags|2024-99-99|99.99.|24:99|noon|pm|a.m.|uhr|h|euros|kg|km/h|daily|born|closed|:|=|?|%|\u00B0|\u20AC|$|\u0130|\u00DF|\\")
                        .split("\\|"));
        Arbitrary<String> figures = Arbitraries.strings()
                .withChars("0123456789.,:-/~'")
                .ofMinLength(1)
                .ofMaxLength(14);
        Arbitrary<String> mixed = Combinators.combine(
                        Arbitraries.frequencyOf(Tuple.of(3, known), Tuple.of(1, figures))
                                .list()
                                .ofMaxSize(12),
                        Arbitraries.of(" ", " ", ""))
                .as((parts, between) -> String.join(between, parts));
        Arbitrary<String> repeated = Combinators.combine(
                        Arbitraries.of("1", "1.", "1 ", "1%", "a", "a/", "a-", "a\uD801\uDC00", ".", " "),
                        Arbitraries.of(10, Saying.LONGEST / 2, 20_000))
                .as(String::repeat);
        return Arbitraries.frequencyOf(Tuple.of(9, mixed), Tuple.of(1, repeated));
    }

    @Test
    void aRemarkBehindASemicolonHidesNoDisagreement() {
        String said = "The quorum threshold is 0.67 of the enrolled heads; with four heads three must vote YES.";

        assertThat(HeadingScope.disagree("", said, "", "The quorum threshold is 0.1 of the enrolled heads."))
                .isTrue();
        assertThat(HeadingScope.disagree("", said, "", "The quorum threshold is 0.67 of the enrolled heads."))
                .isFalse();
        // there the remark tells two cases apart
        assertThat(HeadingScope.disagree(
                        "", "The fee is 10 euros; for children.", "", "The fee is 20 euros; for adults."))
                .isFalse();
        assertThat(HeadingScope.disagree(
                        "",
                        "The pool opens at 6; on Sundays the pool opens at 8.",
                        "",
                        "On Sundays the pool opens at 8."))
                .isFalse();
    }

    @Test
    void aNameMayHaveAVersion() {
        Saying database = Saying.of("The staging database is PostgreSQL 16.");

        assertThat(database.disagrees(Saying.of("The staging database is MySQL 8.")))
                .isTrue();
        assertThat(database.disagrees(Saying.of("The staging database is PostgreSQL.")))
                .isFalse();
    }
}
