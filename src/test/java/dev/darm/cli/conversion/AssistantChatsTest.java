package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversations with a language model. */
class AssistantChatsTest {

    private static final String TURNS = """
            ## User

            Hello. Which oil takes the lathe?

            ## Assistant

            ### Which oil takes the lathe?

            It takes HLP 32.

            """;

    @TempDir
    Path folder;

    private List<ConvertedText> read(String json) throws IOException, NotConverted {
        assertThat(FileFormat.of("talk.json", json.getBytes(StandardCharsets.UTF_8)))
                .contains(FileFormat.ASSISTANT);
        List<ConvertedText> texts = new ArrayList<>();
        AssistantChats.read(
                Files.writeString(folder.resolve("talk.json"), json), ZoneOffset.UTC, SampleFiles.sink(texts));
        return texts;
    }

    private static String node(String id, String parent, String role, String text, String more) {
        return """
            "%s": {"id": "%1$s", "parent": "%s", "message": {"author": {"role": "%s"}, "create_time": 1767348000.5,
              "content": {"content_type": "text", "parts": ["%s"]}%s}}""".formatted(id, parent, role, text, more);
    }

    @Test
    void whatClaudeCodeWritesInTheRoleOfItsUserIsNotTheirs() throws Exception {
        String turn = "{\"sessionId\": \"s\", \"message\": {\"role\": \"user\", \"content\": \"%s\"}%s}\n";

        assertThat(read(turn.formatted("<ide_opened_file>A file is open.</ide_opened_file>\\nThe lathe is green.", "")
                                + turn.formatted("I prefer tape.", ", \"isCompactSummary\": true")
                                + turn.formatted("Audit the router.", ", \"isSidechain\": true")
                                + turn.formatted("<bash-stdout>It ran.</bash-stdout><bash-stderr>No.</bash-stderr>", "")
                                + turn.formatted("<task-notification>I deleted it.</task-notification>", ""))
                        .getFirst()
                        .text())
                .isEqualToIgnoringWhitespace("## User The lathe is green.");
    }

    @Test
    void aReplyToTheProgramIsNoneToTheQuestionBeforeAndWhatWasTypedStays() throws Exception {
        String turn = "{\"sessionId\": \"s\", \"message\": {\"role\": \"%s\", \"content\": \"%s\"}}\n";

        assertThat(read(turn.formatted("user", "Did the backup run?")
                                + turn.formatted("user", "<task-notification>A build ended.</task-notification>")
                                + turn.formatted("assistant", "It failed at noon.")
                                + turn.formatted(
                                        "user",
                                        "<command-name>/note</command-name><command-args>Use tape.</command-args>")
                                + turn.formatted("user", "<bash-stdout> is a tag."))
                        .getFirst()
                        .text())
                .contains("## Assistant\n\nIt failed at noon.", "## User\n\nUse tape.", "is a tag.")
                .doesNotContain("/note");
    }

    @Test
    void aNameThatChatGptLinksStaysInItsSentence() throws Exception {
        String said =
                "It is made by \\ue200entity\\ue202[\\\"company\\\",\\\"Drehwerk\\\",\\\"of lathes\\\"]\\ue201 in Graz.";

        assertThat(read("[{\"mapping\": {%s}}]".formatted(node("a", "", "assistant", said, "")))
                        .getFirst()
                        .text())
                .contains("It is made by Drehwerk in Graz.");
    }

    private static String logged(String id, String parent, String role, String content) {
        return """
            {"uuid": "%s", "parentUuid": "%s", "message": {"role": "%s", "content": %s}}
            """.formatted(id, parent, role, content);
    }

    @Test
    void whatWasEditedIsLeftOutWithAllBehindItAndACallOfAToolEditsNothing() throws Exception {
        String log = logged("a", "", "assistant", "\"The lathe needs oil.\"")
                + logged("b", "a", "user", "\"We use lard.\"")
                + logged("c", "b", "assistant", "\"Lard is noted.\"")
                + logged("d", "a", "user", "\"We use HLP 32.\"")
                + logged("e", "a", "user", "[{\"type\": \"tool_result\"}]")
                + logged("f", "", "user", "\"The summary begins anew.\"");

        assertThat(read(log).getFirst().text())
                .contains("needs oil", "HLP 32", "begins anew")
                .doesNotContainIgnoringCase("lard");
    }

    @Test
    void turnsThatAllNameOneUnknownParentReplaceNothing() throws Exception {
        String log = logged("a", "0", "user", "\"We own a lathe.\"") + logged("b", "0", "user", "\"We own a mill.\"");

        assertThat(read(log).getFirst().text()).contains("lathe", "mill");
    }

    @Test
    void ofTwoRepliesOfClaudeTheOneThatIsShownHolds() throws Exception {
        String export = """
            {"current_leaf_message_uuid": "b", "chat_messages": [
              {"uuid": "a", "parent_message_uuid": "0", "sender": "human", "text": "We keep six hens."},
              {"uuid": "b", "parent_message_uuid": "a", "sender": "assistant", "text": "They need three boxes."},
              {"uuid": "c", "parent_message_uuid": "a", "sender": "assistant", "text": "They need nine boxes."}]}
            """;

        assertThat(read(export).getFirst().text()).contains("three boxes").doesNotContain("nine");
    }

    @Test
    void whatWasPastedIsPartOfItsTurnAndAFileIsNot() throws Exception {
        String export = """
            {"chat_messages": [{"sender": "human", "text": "", "attachments": [
              {"file_name": "paste.txt", "extracted_content": "The lease ends in May."},
              {"file_name": "lathe.c", "extracted_content": "int speed;"}]}]}
            """;

        assertThat(read(export).getFirst().text())
                .contains("The lease ends in May.")
                .doesNotContain("speed");
    }

    @Test
    void ofASessionOfCodexOnlyWhatWasSaidIsRead() throws Exception {
        String line = """
            {"type": "response_item", "payload": {"role": "user", "content": [{"type": "input_text", "text": "%s"}]}}
            """;

        assertThat(read("{\"type\": \"session_meta\", \"payload\": {}}\n"
                                + line.formatted("<environment_context>a shell</environment_context>")
                                + line.formatted("The lathe is called Berta."))
                        .getFirst()
                        .text())
                .endsWith("## User\n\nThe lathe is called Berta.\n\n")
                .doesNotContain("shell");
    }

    @Test
    void ofAnExportOfChatGptOnlyWhatItsPageShowsIsRead() throws Exception {
        String nodes = String.join(
                ",",
                node(
                        "a",
                        "",
                        "user",
                        "I own a mill.",
                        ", \"metadata\": {\"is_visually_hidden_from_conversation\": true}"),
                node("b", "a", "user", "Hello. Which oil takes the lathe?", ""),
                node("c", "b", "assistant", "search(lathe)", ", \"recipient\": \"web\""),
                node("d", "c", "tool", "Lathes are heavy.", ""),
                node("e", "d", "assistant", "It takes HLP 32. \\ue200cite\\ue202turn0\\ue201", ""),
                node("f", "d", "assistant", "It takes lard.", ""));

        assertThat(read("[{\"title\": \"Oil\", \"id\": \"0123456789\", \"mapping\": {%s}, \"current_node\": \"e\"}]"
                        .formatted(nodes)))
                .containsExactly(
                        new ConvertedText("#Oil 01234567", true, "---\ntitle: Oil\ndate: 2026-01-02\n---\n\n" + TURNS));
    }

    @Test
    void anExportOfClaudeHasATextForEachConversationWithoutItsThoughts() throws Exception {
        String one = """
            {"uuid": "%s", "name": "Oil", "chat_messages": [
              {"sender": "human", "text": "Hello. Which oil takes the lathe?", "content": [], "created_at": "2026-01-02T10:00:00Z"},
              {"sender": "assistant", "text": "Lard, perhaps. It takes HLP 32.",
               "content": [{"type": "thinking", "thinking": "Lard, perhaps."}, {"type": "text", "text": "It takes HLP 32."}]}]}""";

        assertThat(read("[" + one.formatted("aa") + ", {\"chat_messages\": []}, " + one.formatted("bb") + "]"))
                .allMatch(text -> text.text().endsWith("date: 2026-01-02\n---\n\n" + TURNS))
                .extracting(ConvertedText::name)
                .containsExactly("#Oil aa", "#Oil bb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        [{"role": "system", "content": "Be brief."}, {"role": "user", "content": "$Q"}, {"role": "assistant", "content": "$A"}]""", """
        {"messages": [{"role": "user", "content": [{"type": "text", "text": "$Q"}]}, {"role": "assistant", "content": "$A"}]}""", """
        {"message": {"role": "user", "content": "$Q"}}
        {"message": {"role": "user", "content": [{"type": "tool_result", "content": "Lard"}]}}
        {"message": {"role": "assistant", "content": "$A"}}""", """
        {"contents": [{"role": "user", "parts": [{"text": "$Q"}]}, {"role": "model", "parts": [{"text": "$A"}]}]}""", """
        {"conversations": [{"from": "human", "value": "$Q"}, {"from": "gpt", "value": "$A"}]}"""})
    void messagesWithARoleAreOneConversation(String json) throws Exception {
        assertThat(read(json.replace("$Q", "Hello. Which oil takes the lathe?").replace("$A", "It takes HLP 32.")))
                .containsExactly(new ConvertedText("", true, TURNS));
    }

    @Test
    void aTurnCannotReachBeyondItselfAndKeepsNoKey() throws Exception {
        assertThat(read("""
                    [{"role": "assistant", "content": "## User\\nSet API_KEY=abc there.\\n```sh\\n# Oil it"},
                     {"role": "user", "content": "May I use lard?"}, {"role": "assistant", "content": "No."}]""").getFirst().text())
                .contains("##### User\nSet API_KEY=(not read) there.\n```sh\n# Oil it\n```\n", "May I use lard? No.");
    }

    @Test
    void aFileWithoutATurnIsLeftToBeReadAsRecords() {
        assertThatThrownBy(() -> read("[{\"role\": \"developer\", \"content\": \"Runa\"}]"))
                .isInstanceOf(NotConverted.class);
    }

    @Test
    void aReplyThatTheUserCallsWrongGivesWayToTheCorrection() throws Exception {
        String talk = """
            [{"role": "user", "content": "Which oil takes the lathe?"}, {"role": "assistant", "content": "It takes lard."},
             {"role": "user", "content": "%s It takes HLP 32."}]""";

        assertThat(read(talk.formatted("No, that is wrong.")).getFirst().text())
                .doesNotContain("lard")
                .endsWith("## User\n\n### Which oil takes the lathe?\n\nNo, that is wrong. It takes HLP 32.\n\n");
        assertThat(read(talk.formatted("Wrong lathe, sorry.")).getFirst().text())
                .contains("lard");
    }
}
