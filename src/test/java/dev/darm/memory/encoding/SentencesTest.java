package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentencesTest {

    /** A bar stands where a sentence ends. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "granite draws 40 watts.|basalt draws 85 watts.|slate is off today.",
                "The rack has two machines.|basalt has 16 GB.|granite runs on port 8080.|nginx listens on it.",
                "the key is in the shed.|the code is 4711.",
                "The office is on Main Ave. near the station and opens at 9.",
                "The disk holds max. four copies of what is fed to it.",
                "The backup runs approx. twice a day and takes an hour.",
                "The pump is made by Acme Corp. and has a filter of steel.",
                "The charge is 5 euros incl. delivery which takes a week.",
                "The fee is due at 9 a.m. sharp and is paid in cash.",
                "The service is called dnsd. with a point at its end."
            })
    void aSmallLetterBeginsASentenceOnlyBetweenTwoStatements(String marked) {
        String text = marked.replace('|', ' ');

        assertThat(Sentences.of(text))
                .map(span -> text.substring(span.from(), span.to()))
                .containsExactly(marked.split("\\|"));
    }
}
