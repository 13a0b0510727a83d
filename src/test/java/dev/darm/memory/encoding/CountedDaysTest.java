package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Days that a note of 4 March 2026 counts from its own. */
class CountedDaysTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The clay arrives in three days.         | 2026-03-07
        The boiler check is in two weeks.       | 2026-03-18
        The permit expires in 2 weeks.          | 2026-03-18
        A week ago the kiln broke.              | 2026-02-25
        I fired it ten days ago.                | 2026-02-22
        Each invoice is due in 30 days.         |
        The trial ends in 14 days after signup. |
        They come in 7 day packs.               |
        It ends in two weeks, on 20 March.      |
        It broke a week and two days ago.       |
        It broke 1 1/2 weeks ago.               |
        It broke ~3 weeks ago.                  |
        Run `log --since 2 weeks ago` first.    |
        The glue dries in two days.             |
        The firing takes three days.            |
        It broke about two weeks ago.           |
        It broke two or three days ago.         |
        It broke 120 days ago.                  |
        It broke twenty-two days ago.           |
        The clay arrives in two days or later.  |
        """)
    void onlyAPlainCountGetsItsDate(String text, String day) {
        Optional<LocalDate> written = Optional.of(LocalDate.of(2026, 3, 4));

        String resolved = new NoteDate(written, true).resolve(text);

        if (day == null) assertThat(resolved).isEqualTo(text);
        else assertThat(resolved).contains(" (" + day + ")");
        assertThat(new NoteDate(written, false).resolve(text)).isEqualTo(text);
    }
}
