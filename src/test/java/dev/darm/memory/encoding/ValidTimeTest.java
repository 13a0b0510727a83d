package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValidTimeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Ada was treasurer from 2019 to 2021.                 | 2019-01-01 | 2021-12-31
            Between March 2020 and 3 May 2020 the pool was shut. | 2020-03-01 | 2020-05-03
            The lease runs from 2026-02-01 until 2027-01-31.     | 2026-02-01 | 2027-01-31
            Bo has been treasurer since February 2024.           | 2024-02-01 |
            From 2027 on the fee is 40 euros.                    | 2027-01-01 |
            The offer holds until June 30, 2026.                 |            | 2026-06-30
            Ada war von 2019 bis 2021 Kassenwartin.              | 2019-01-01 | 2021-12-31
            Ab dem 1.4.2026 kostet es 5 Euro.                    | 2026-04-01 |
            Elle est trésorière depuis le 1er août 2022.         | 2022-08-01 |
            Fue tesorera hasta el 5 de mayo de 2021.             |            | 2021-05-05
            """)
    void theDaysOfASentenceAreRead(String sentence, LocalDate first, LocalDate last) {
        assertThat(ValidTime.of(sentence))
                .contains(new ValidTime(first == null ? LocalDate.MIN : first, last == null ? LocalDate.MAX : last));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The hut was built in 1950.",
                "The path climbs from 1500 to 2000 metres.",
                "It turns between 1800 and 2000 rpm.",
                "Das kostet von 1900 bis 2000 Euro.",
                "This is a letter from 2019.",
                "The rent rose from 1950 to 2000.",
                "The rent is between 1500 and 1800.",
                "Ports from 1900 to 2000 are blocked.",
                "Caben hasta 2000 personas.",
                "It was shut from 1914 to 1918 and from 1939 to 1945.",
                "It holds until 31 February 2026.",
                "It fell from 2021 to 2019."
            })
    void amountsSingleYearsAndSeveralStretchesAreNone(String sentence) {
        assertThat(ValidTime.of(sentence)).isEmpty();
    }
}
