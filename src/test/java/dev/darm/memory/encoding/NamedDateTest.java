package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamedDateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What did I fix on March 4?                | What did I fix on [4 March]?
            on the 4th of March, 2026 we met          | on the [4 March 2026] we met
            Sept. 30th, 2025: a storm                 | [30 September 2025]: a storm
            Was war am 4. März 2026?                  | Was war am [4 March 2026]?
            le 1er août, el 2 de mayo de 2024         | le [1 August], el [2 May 2024]
            minutes/2021-05.md and 2021_05_12.md      | minutes/[May 2021].md and [12 May 2021].md
            Nora › 2026-01-02 09:15                   | Nora › [2 January 2026] 09:15
            Zahlbar bis 4.3.2026.                     | Zahlbar bis [4 March 2026].
            the June meeting, the minutes of October  | the [June] meeting, the minutes of [October]
            Is 4 March free?                          | Is [4 March] free?
            what happened in may                       | what happened in [May]
            2026-03-04 April review.md                | [4 March 2026] April review.md
            On 12 May, and on Friday 2 June           | On [12 May], and on Friday [2 June]
            """)
    void aDateIsFoundHoweverItIsWritten(String text, String marked) {
        assertThat(NamedDate.replaced(text, date -> "[" + date.inWords() + "]")).isEqualTo(marked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Port 22 may be closed.",
                "May I park here?",
                "They march 20 miles.",
                "Jan has the key.",
                "What is the phone number of Jan?",
                "Is there water on Mars?",
                "What is April's address?",
                "the Windows 11 October update",
                "due 3/4/2026",
                "from 2019-2021",
                "CVE-2015-3887",
                "version 1.2.3.2020.4",
                "2026-13-01"
            })
    void whatOnlyLooksLikeOneIsNone(String text) {
        assertThat(NamedDate.in(text)).isEmpty();
    }

    @Test
    void everyDayOfAYearHasTheSameTermsInAllItsFormsAndNoOtherDayHasThem() {
        List<DateTimeFormatter> forms = List.of(
                DateTimeFormatter.ofPattern("MMMM d, yyyy", Locale.ENGLISH),
                DateTimeFormatter.ofPattern("dd MMM yyyy", Locale.US),
                DateTimeFormatter.ofPattern("d. MMMM yyyy", Locale.GERMAN),
                DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.FRENCH),
                DateTimeFormatter.ofPattern("d 'de' MMMM 'de' yyyy", Locale.of("es")),
                DateTimeFormatter.ofPattern("d.M.yyyy", Locale.ROOT));
        List<LocalDate> days =
                LocalDate.of(2028, 1, 1).datesUntil(LocalDate.of(2029, 1, 1)).toList();
        for (LocalDate day : days)
            for (DateTimeFormatter form : forms)
                assertThat(terms(form.format(day))).as(form.format(day)).isEqualTo(terms(day.toString()));
        assertThat(days.stream().map(day -> terms(day.toString()))).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"The fair is from 12 to 14 June.", "12\u201314 June 2026", "June 12-14", "vom 12. bis 14. Juni"})
    void aStretchOfDaysIsFoundByEachOfThem(String text) {
        assertThat(Terms.searchable(text))
                .containsAll(terms("June 12"))
                .containsAll(terms("13 June"))
                .containsAll(terms("June 14"))
                .doesNotContain(terms("June 15").getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"on 1 and 30 June", "from 3 June to 20 July", "June 3 - 20 people came"})
    void twoNumbersAreNotAlwaysAStretch(String text) {
        assertThat(Terms.searchable(text)).doesNotContain(terms("June 15").getFirst());
    }

    private static List<String> terms(String date) {
        assertThat(NamedDate.in(date)).as(date).hasSize(1);
        return NamedDate.in(date).getFirst().terms();
    }
}
