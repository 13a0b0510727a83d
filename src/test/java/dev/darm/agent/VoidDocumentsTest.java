package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.model.Completion;
import dev.darm.model.TextModel;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the texts a tilde ends a line. */
class VoidDocumentsTest {

    private static final String DECISION = "\n\n## Decision\n\nWe store all orders in MongoDB.\n";
    private static final String QUESTION = "Where do we store orders?";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ADR-3: Storage~~**Status:** Superseded by ADR-9",
                "# 3. Storage~~Date: 2024-01-08~~## Status~~Accepted~~Superceded by [9. Tables](9.md)",
                "# ADR-3~~## Status~~<!-- proposed or~accepted -->~Rejected, none of it worked",
                "---~status: rejected~---~# ADR-3: Storage"
            })
    void aDecisionThatDoesNotHoldIsShownAndIsNoAnswerUntilAnotherSaysHowThingsAre(String top) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("3.md", top.replace('~', '\n') + DECISION);

            Answer alone = agent.ask(QUESTION);
            assertThat(alone.abstained()).isTrue();
            assertThat(alone.reason()).startsWith("Memory has this only from a document that calls itself ");
            assertThat(alone.nearest()).singleElement().asString().contains("MongoDB");
            assertThat(agent.ask("Where did we store orders?").text()).contains("MongoDB");

            agent.learn("9.md", "# ADR-9: Tables\n\nStatus: Accepted\n\nWe store the orders in PostgreSQL.\n");
            assertThat(agent.ask(QUESTION).text()).contains("PostgreSQL");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ADR-3: Storage~~Status: Accepted, supersedes ADR-1",
                "# ADR-3: Storage~~Status: Superseded by ADR-9 in part",
                "# ADR-3~~## Status~~Accepted~~Superseded by: N/A",
                "# ADR-3~~## Status~~- [ ] Deprecated~- [x] Accepted",
                "# Storage (deprecated)",
                "# Shop~~## Old till~~Status: Obsolete",
                "# Shop~~Status: Superseded~~Status: Accepted"
            })
    void theStatusOfAPartOrOfAnotherDocumentChangesNothing(String top) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("3.md", top.replace('~', '\n') + DECISION);

            assertThat(agent.ask(QUESTION).text()).contains("MongoDB");
        }
    }

    @Test
    void anApplicationThatWasRejectedStillTookPlace() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("acme.md", "# Acme\n\nStatus: Rejected\n\nThe recruiter of Acme is Nora Quill.\n");

            assertThat(agent.ask("Who is the recruiter of Acme?").text()).contains("Nora");
        }
    }

    @Test
    void theDayOfAVersionInAChangelogCanBeAskedFor() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "CHANGELOG.md",
                    "# Changelog\n\n## [1.2.0] - 2024-02-01\n\n- The lamp dims now.\n\n## [1.1.1] - 2023-03-05\n\n- The wick lasts longer.\n");

            assertThat(agent.ask("When was version 1.1.1 released?").text()).contains("2023-03-05");
        }
    }

    @Test
    void aModelIsGivenSuchADocumentOnlyForAQuestionOnThePast() throws IOException {
        TextModel citing = prompt -> CompletableFuture.completedStage(new Completion(
                prompt.text().contains("MongoDB")
                        ? "We store the orders in MongoDB [1]."
                        : "UNKNOWN: Orders were stored somewhere.",
                "m",
                0,
                0));
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), Optional.of(citing))) {
            agent.learn("3.md", "# ADR-3: Storage\n\n**Status:** Superseded by ADR-9" + DECISION);

            assertThat(agent.ask(QUESTION).abstained()).isTrue();
            assertThat(agent.ask("Where did we store orders?").text()).contains("MongoDB");
        }
    }
}
