package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What was in the hat?                       | ENGLISH
            Wo liegt der Schlüssel?                    | GERMAN
            Wie viele Zähne hat das Sägeblatt?         | GERMAN
            Où est la clé de la cave ?                 | FRENCH
            ¿Dónde está la llave del sótano?           | SPANISH
            Artery 25520                               | ENGLISH
            name: LampCon; url: https://lamp.de/en     | ENGLISH
            Disk: N/A; Maker: Synology                 | ENGLISH
            name: Harbour Days; city: Rio de Janeiro; country: Brazil; start: May | ENGLISH
            """)
    void aTextIsOfTheLanguageOfItsSmallWords(String text, Language language) {
        assertThat(Language.of(text)).isEqualTo(language);
    }

    @Test
    void formsOfOneWordHaveOneTerm() {
        assertThat(Terms.informative("Wo liegen die Schlüssel der Häuser?"))
                .containsAll(Terms.informative("Der Schlüssel ist im Haus."));
        assertThat(Terms.informative("¿Dónde están las llaves?")).isSubsetOf(Terms.of("La llave está en el cajón."));
    }

    @Test
    void whatNodesAgreeOnKnowsEnglishOnly() {
        assertThat(Terms.english("Die Häuser stehen in der Stadt."))
                .isNotEqualTo(Terms.of("Die Häuser stehen in der Stadt."));
        assertThat(Terms.english("The houses stand in the town.")).isEqualTo(Terms.of("The houses stand in the town."));
    }

    /** Another id, and an edit would not withdraw the claim that an earlier build made of it. */
    @Test
    void theTextOfAClaimDoesNotChangeWithHowItsLanguageIsTold() {
        assertThat(ReadClaims.texts("a.md", "# Backup policy\n\nBackup policy: N/A"))
                .containsExactly("Backup policy: Backup policy: N/A");
    }
}
