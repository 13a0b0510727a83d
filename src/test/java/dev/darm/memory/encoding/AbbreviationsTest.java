package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AbbreviationsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Die Miete wird i.H.v. 45 Euro erhoben.",
                "Die Miete ist i. H. v. 45 Euro zu zahlen, für min. 3 Monate.",
                "Der Spind kostet mtl. 4 Euro abzgl. Rabatt.",
                "Die Regatta beginnt lt. Ausschreibung am Sa. 9 Uhr.",
                "Das Bootshaus gehört dem Kanuverband Nord e. V. (Kiel) und der Stadt.",
                "Den Schlüssel haben der 1. Vorsitzende, 2. Vorsitzende und der Bootswart.",
                "De nieuwe server van de club heeft o.a. 40 TB aan opslag en staat bij dhr. Visser.",
                "La réunion dure env. 2 heures selon l'art. 7 du règlement de Mme. Durand.",
                "La cuota es de aprox. 20 euros según el art. 5 y se paga a la Sra. López."
            })
    void aSentenceWithThemIsOneClaim(String sentence) {
        assertThat(ReadClaims.texts("a.md", sentence + "\n"))
                .map(text -> text.replace('\u2024', '.'))
                .containsExactly(sentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Die Fahrt dauert mit dem Bus 20 min. 30 Plätze sind noch frei für die Gäste.",
                "The gallery is full of art. 20 visitors are let in at a time.",
                "The ring has a red gem. Nobody knows who made it."
            })
    void aUnitOrAnEnglishWordStillEndsOne(String two) {
        assertThat(ReadClaims.texts("a.md", two + "\n")).hasSize(2);
    }
}
