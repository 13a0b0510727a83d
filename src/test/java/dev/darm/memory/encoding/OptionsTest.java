package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OptionsTest {

    @Test
    void shortOptionsKeepTheirCaseAndLongOnesLoseIt() {
        assertThat(Options.in("Use `-P`, (-a) or --Dry-Run=yes, not --[no-]soot."))
                .containsExactly("-P", "-a", "--dry-run", "--soot", "--no-soot");
        assertThat(Options.lowerBut("What does Wick -E do with --ALL?")).isEqualTo("what does wick -E do with --all?");
    }

    @Test
    void otherDashesAreNone() {
        assertThat(Options.in("An e-mail -- of type-A - says -2.5 or -12, pre- and post-war, tar -xzf, a--b"))
                .isEmpty();
    }

    @Test
    void aProgramStandsBeforeItsOptionOrEndsTheQuestion() {
        assertThat(Options.program("What does less -S do?")).contains("less");
        assertThat(Options.program("What is -r for in at?")).contains("at");
        assertThat(Options.program("what -a does")).isEmpty();
    }
}
