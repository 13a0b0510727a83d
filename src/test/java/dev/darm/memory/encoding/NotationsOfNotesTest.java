package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cards to learn from, stamps of programs, and states of one's own. */
class NotationsOfNotesTest {

    @ParameterizedTest
    @ValueSource(strings = {"{{c1::12}}", "{{c2::12::a number}}", "{{cloze 12}}", "==1;;12==", "==1;;12;;a number=="})
    void aGapIsItsAnswer(String gap) {
        assertThat(ReadClaims.texts("well.md", "The well is " + gap + " metres deep."))
                .containsExactly("The well is 12 metres deep.");
    }

    @Test
    void theFrontAndTheBackOfACardStayTogether() {
        assertThat(ReadClaims.texts("meter.md", "What does the meter count?::Cubic metres of water."))
                .singleElement()
                .asString()
                .contains("What does the meter count: Cubic metres of water.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Write `{{c1::word}}` for a gap.",
                "It returns a std::vector.",
                "The loop ==for(;;)== never ends.",
                "y = ok? ::Foo : nil",
                "Test a == b;; then c == d."
            })
    void otherMarksStay(String line) {
        assertThat(FlashCards.plain(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource({"1735732800000, 2025-01-01", "1735732800, 2025-01-01", "2025010112,", "17357328000,"})
    void aNoteIsDatedInUnixTime(String created, @Nullable LocalDate day) {
        assertThat(NoteFacts.of(List.of("---", "created: " + created, "---", "The fee is 8 euros."))
                        .date())
                .isEqualTo(Optional.ofNullable(day));
    }

    @Test
    void aWrittenDateGoesBeforeAStamp() {
        assertThat(NoteFacts.of(List.of("---", "created: 1767225600", "date: 2026-03-04", "---"))
                        .date())
                .hasValue(LocalDate.of(2026, 3, 4));
    }

    @Test
    void anOpenStateOfOnesOwnIsKeptAndOneThatIsOnlyQuotedIsNone() {
        assertThat(OrgMode.asMarkdown(List.of(
                        "#+TYP_TODO: Sara | DONE",
                        "#+begin_comment",
                        "#+TODO: Write more",
                        "#+end_comment",
                        "* Sara Mend the gate",
                        "* Write access is limited")))
                .endsWith("- To do: Mend the gate (Sara)", "- Write access is limited");
    }

    @Test
    void aTaskThatEndedInAStateOfOnesOwnIsNotCalledDone() {
        assertThat(OrgMode.asMarkdown(
                        List.of("#+TODO: PLAN | DROPPED", "* DROPPED Hire the crane", "* PLANS for May", "* PLAN")))
                .containsExactly("", "- Dropped: Hire the crane", "- PLANS for May", "- PLAN");
    }

    @Test
    void aRemarkBehindATaskThatIsStruckOutIsNoTaskAndAnotherTaskIsOne() {
        assertThat(ReadClaims.texts("race.md", """
                # Race

                - [ ] ~~Hire a van~~ done
                - [ ] ~~Print the maps~~ (not needed)
                - [ ] ~~Order ten cones~~ Borrow the cones of the school
                - [ ] ~~Monday~~ Tuesday is the day to call Rosa
                """))
                .containsExactly(
                        "Race: To do: Borrow the cones of the school", "Race: To do: Tuesday is the day to call Rosa");
    }
}
