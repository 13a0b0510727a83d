package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KinshipTest {

    private static double share(Language language, String asked, String said) {
        return Kinship.of(language, Terms.informative(asked, language).getFirst())
                .shareIn(Terms.informative(said, language));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GERMAN  | kündigen         | Kündigungsfrist
            GERMAN  | Beitrag          | Jahresbeiträge
            GERMAN  | abgestimmt       | Abstimmung
            GERMAN  | Satzungsänderung | Änderung der Satzung
            GERMAN  | beschlossen      | Beschluss
            GERMAN  | Handy            | Smartphone
            FRENCH  | convoquer        | convocation
            FRENCH  | ordi             | ordinateur
            SPANISH | prueba           | probar
            SPANISH | celular          | móvil
            """)
    void mostOfAWordIsSaidByItsKin(Language language, String asked, String said) {
        assertThat(share(language, asked, said)).isBetween(0.6, 0.9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ENGLISH | green  | greenhouse
            SPANISH | mesa   | sobremesa
            GERMAN  | Rad    | Paradies
            GERMAN  | 2025   | 20251
            """)
    void neitherNumbersNorShortPartsNorTheCompoundsOfOtherLanguagesAreKin(
            Language language, String asked, String said) {
        assertThat(share(language, asked, said)).isZero();
    }

    @Test
    void onePartSaysLessThanHalfOfACompoundAndTheTermItselfAll() {
        assertThat(share(Language.GERMAN, "Kündigungsfrist", "Frist")).isBetween(0.2, 0.5);
        assertThat(Kinship.of(Language.ENGLISH, "frist").shareIn(List.of("lang", "frist")))
                .isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ¿Qué lámpara puedo usar?              | SPANISH
            que pasa si se rompe la bomba         | SPANISH
            Que faire si la pompe casse ?         | FRENCH
            Kommen Gäste ins Vereinsheim?         | GERMAN
            Who is José Núñez?                    | ENGLISH
            Müller phone number                   | ENGLISH
            todo list | ENGLISH
            Encore subscription price | ENGLISH
            What does ¿ mean? | ENGLISH
            soy sauce plug-ins                    | ENGLISH
            What is the rent in Rio de Janeiro?   | ENGLISH
            """)
    void theLanguageOfAShortQuestionIsToldByItsLettersToo(String question, Language language) {
        assertThat(EverydayWords.languageOf(question)).isEqualTo(language);
    }
}
