package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.MonthDay;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The days that claims name, from January to April 2027. */
class OccasionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5 January 2027   | every 3 weeks on Tuesday and Friday until 19 February 2027      | 01-05 01-08 01-26 01-29 02-16 02-19
        30 December 2026 | every 2 days, 4 times in all                                    | 01-01 01-03 01-05
        31 December 2026 | every month on day 31                                           | 01-31 03-31
        31 December 2026 | every month on the last day                                     | 01-31 02-28 03-31 04-30
        14 December 2026 | every 2 months on the second Monday                             | 02-08 04-12
        18 December 2026 | every month on the second last Friday, only before 19 March 2027 | 01-22 02-19
        Friday, 9 April 2027 to Sunday, 11 April 2027 | every 2 weeks on Friday            | 04-09 04-10 04-11 04-23 04-24 04-25
        12 April 2027    | every week on Monday, at another time on 19 April 2027          | 04-12 04-26
        9 March 1990     | every year on 9 March                                           | 03-09
        29 March 2026    | every year on the last Sunday in March                          | 03-28
        5 April 2027     | every week on Monday, also on 2 April 2027, but not on 12 April 2027, 26 April 2027 | 04-02 04-05 04-19
        5 January 2027   | by the rule FREQ=YEARLY BYWEEKNO=1                              | 01-05
        """)
    void aSeriesIsOnItsDays(String first, String rule, String days) {
        Occasion occasion =
                Occasion.of("Event: Choir; Date: first on %s; Repeats: %s; With: Ivo".formatted(first, rule), "");

        assertThat(days(occasion)).isEqualTo(days);
    }

    /** The note is of Thursday, 1 April 2027. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The roofer is booked on Tuesday.                   | 04-06
        Ahmed comes next Thursday.                         | 04-08
        The choir meets on Mondays until 15 April 2027.    | 04-05 04-12
        The choir meets on Mondays from 15 April.          | 04-19 04-26
        The fair is from 12 to 14 April 2027.              | 04-12 04-13 04-14
        The fair is on April 12-13, 2027.                  | 04-12 04-13
        I paid the rent on 28 March.                       | 03-28
        The talk was moved to 20 April.                    | 04-20
        Ivo's birthday is on 7 January 1985.               | 01-07
        To do: Oil the mower (scheduled 2027-03-30 Tue +2w) | 03-30 04-13 04-27
        Regatta <2027-04-05 Mon>--<2027-04-07 Wed>         | 04-05 04-06 04-07
        The dentist is at 16:00.                           | 04-01
        To do: Oil the mower (created: 2027-03-02) (due: 2027-04-09) | 04-09
        Event: Bank; Date: 2 April 2027; Notes: Bring the letter of 9 March 2027. | 04-02
        Done: Return the drill by 9 April 2027             | ''
        Diary 2027-04-01 / Sport: steps: 900               | ''
        Nina visited on Saturday.                          | ''
        The backup failed on Tuesday.                      | ''
        Get the painting finished on Saturday.             | 04-03
        The pump is started on Tuesday.                    | 04-06
        I was at the tip on Monday.                        | ''
        The choir does not meet on Tuesdays.               | ''
        The shop is open from Monday to Friday.            | ''
        The scrub runs every 35 days on Tuesdays.          | ''
        Sunday is day 0 for the scheduler.                 | ''
        """)
    void aSentenceIsOnTheDaysThatItNames(String sentence, String days) {
        assertThat(days(Occasion.of(sentence, "2027-04-01"))).isEqualTo(days);
    }

    @Test
    void aSeriesThatHasEndedIsNotLookedAt() {
        Occasion old = Occasion.of(
                "Event: Choir; Date: first on 5 January 2021; Repeats: every week on Tuesday until 2 March 2021", "");

        assertThat(old.keys()).doesNotContainAnyElementsOf(Occasion.keysOf(LocalDate.of(2027, 1, 5)));
    }

    private static String days(Occasion occasion) {
        return LocalDate.of(2027, 1, 1)
                .datesUntil(LocalDate.of(2027, 5, 1))
                .filter(occasion::isOn)
                .map(day -> MonthDay.from(day).toString().substring(2))
                .collect(Collectors.joining(" "));
    }
}
