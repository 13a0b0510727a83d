package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.MonthDay;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The days of events that repeat, from January to April 2027. */
class SeriesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5 January 2027   | every 3 weeks on Tuesday and Friday until 19 February 2027      | 01-05 01-08 01-26 01-29 02-16 02-19
        30 December 2026 | every 2 days, 4 times in all                                    | 01-01 01-03 01-05
        31 December 2026 | every month on day 31                                           | 01-31 03-31
        31 December 2026 | every month on the last day                                     | 01-31 02-28 03-31 04-30
        14 December 2026 | every 2 months on the second Monday                             | 02-08 04-12
        18 December 2026 | every month on the second last Friday, only before 19 March 2027 | 01-22 02-19
        9 March 1990     | every year on 9 March                                           | 03-09
        29 March 2026    | every year on the last Sunday in March                          | 03-28
        5 April 2027     | every week on Monday, also on 2 April 2027, but not on 12 April 2027, 26 April 2027 | 04-02 04-05 04-19
        5 January 2027   | by the rule FREQ=YEARLY BYWEEKNO=1                              | 01-05
        """)
    void aSeriesIsOnItsDays(String first, String rule, String days) {
        Occasion occasion =
                Occasion.of("Event: Choir; Date: first on %s; Repeats: %s; With: Ivo".formatted(first, rule), "");

        assertThat(LocalDate.of(2027, 1, 1)
                        .datesUntil(LocalDate.of(2027, 5, 1))
                        .filter(occasion::isOn)
                        .map(day -> MonthDay.from(day).toString().substring(2))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(days);
    }
}
