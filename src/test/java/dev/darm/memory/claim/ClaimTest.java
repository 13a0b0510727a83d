package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class ClaimTest {

    /** The id of a claim must not depend on which of the two ways its text took. */
    @Property(tries = 5_000)
    void plainTextIsNormalisedAsAnyOther(@ForAll("texts") String text) {
        Claim claim = Claim.of("x" + text);

        assertThat(claim.normalised()).isEqualTo(claim.normalisedUnicode());
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.oneOf(
                Arbitraries.strings()
                        .withChars(" \t\n\u000B\f\r\u001C\u001F.!;:,aZ9-\u2013\u2014\u2018\u2019\u201C\u201D\u203A")
                        .ofMaxLength(12),
                Arbitraries.strings().ascii().ofMaxLength(40));
    }
}
