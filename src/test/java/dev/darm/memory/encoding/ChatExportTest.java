package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Chats in JSON: a message has its author, its time and the question before it, and none of the program's keys. */
class ChatExportTest {

    private static final String ANSWER =
            "[piet › Where is the key? › 2026-03-03 10:01] piet: It hangs behind the door.";

    @Test
    void matrixWithoutWhoJoinsAndWithoutTheQuotationOfAReply() {
        assertThat(placed("room.json", """
                {"messages": [
                {"type": "m.room.member", "event_id": "$0", "sender": "@piet:example.org", "origin_server_ts": 1772531000000, "content": {"membership": "join"}},
                {"event_id": "$1", "sender": "@marta:example.org", "origin_server_ts": 1772532000000, "content": {"body": "Where is the key?"}},
                {"event_id": "$2", "sender": "@piet:example.org", "origin_server_ts": 1772532060000, "content": {"body": "> <@marta:example.org> I have lost it.\\n> For good.\\n\\nIt hangs behind the door."}}]}
                """)).containsExactly("4 " + ANSWER);
    }

    @Test
    void googleChatWithBothOfItsEnglishClocks() {
        assertThat(placed("messages.json", """
                {"messages": [
                {"creator": {"name": "marta", "user_type": "Human"}, "created_date": "Tuesday, 3 March 2026 at 10:00:00 UTC", "text": "Where is the key?"},
                {"creator": {"name": "piet", "user_type": "Human"}, "created_date": "Tuesday, March 3, 2026 at 10:01:00\u202FAM UTC", "text": "It hangs behind the door."},
                {"creator": {"name": "piet", "user_type": "Human"}, "created_date": "Tuesday, March 3, 2026 at 10:02:00 AM UTC", "attached_files": []}]}
                """)).containsExactly("3 " + ANSWER);
    }

    @Test
    void teamsWhichListsTheNewestFirst() {
        assertThat(placed("chat.json", """
                {"value": [
                {"messageType": "message", "subject": null, "createdDateTime": "2026-03-03T10:01:00Z", "from": {"user": {"displayName": "piet"}}, "body": {"content": "<p>It hangs behind the door.</p>"}},
                {"messageType": "message", "subject": null, "createdDateTime": "2026-03-03T10:00:00Z", "from": {"user": {"displayName": "marta"}}, "body": {"content": "Where is the key?"}},
                {"messageType": "message", "createdDateTime": "2026-03-03T09:00:00Z", "from": {"user": {"displayName": "ivo"}}, "body": {"content": "Rosa has the ladder."}}]}
                """))
                .containsExactly("2 " + ANSWER, "4 [ivo › 2026-03-03 09:00] ivo: Rosa has the ladder.");
    }

    @Test
    void mattermostWithItsRepliesAndNoAnswerToALaterQuestion() {
        assertThat(placed("export.jsonl", """
                {"type": "post", "post": {"user": "marta", "message": "Where is the key?", "create_at": 1772532000000, "replies": [{"user": "piet", "message": "It hangs behind the door.", "create_at": 1772532060000}]}}
                {"type": "post", "post": {"user": "ivo", "type": "system_join_channel", "message": "ivo has joined the channel.", "create_at": 1772532100000}}
                {"type": "post", "post": {"user": "marta", "message": "Who has the rake?", "create_at": 1772532200000}}
                {"type": "post", "post": {"user": "ivo", "message": "Rosa has the ladder.", "create_at": 1772445600000}}
                """))
                .containsExactly("1 " + ANSWER, "4 [ivo › 2026-03-02 10:00] ivo: Rosa has the ladder.");
    }

    @Test
    void rocketChatAndZulip() {
        assertThat(placed("mixed.json", """
                [{"msg": "Where is the key?", "ts": "2026-03-03T10:00:00.000Z", "u": {"username": "marta"}},
                {"sender_full_name": "piet", "timestamp": 1772532060, "content": "<p>It hangs behind the door.</p>"}]
                """)).containsExactly("2 " + ANSWER);
    }

    private static List<String> inZulip(String html) {
        return texts("topic.json", """
                [{"sender_full_name": "ivo", "timestamp": 1772532000, "content": "%s"},
                {"sender_full_name": "ivo", "timestamp": 1772532060, "content": "ok"}]
                """.formatted(html));
    }

    @Test
    void blocksStayApartAndQuotationsAreMarked() {
        assertThat(String.join(" ", inZulip("<div>The shed has door 44</div><div>12 people are coming tonight.</div>")))
                .contains("door 44.", "12 people");
        assertThat(
                        String.join(
                                " ",
                                inZulip(
                                        "<blockquote>I have lost my key</blockquote><p>Rosa has a spare one.</p><blockquote>And the rake</blockquote>")))
                .contains("(quoted) “I have lost my key”", "Rosa has a spare one.");
    }

    @Test
    void aPasswordAmongSettingsIsNotLearned() {
        assertThat(String.join(" ", inZulip("The settings are these:\\npassword: sunflower\\nuser: bob")))
                .contains("bob")
                .doesNotContain("sunflower");
    }

    @Test
    void nothingAnswersAQuestionOfAnotherChannel() {
        assertThat(placed("export.jsonl", """
                {"type": "post", "post": {"channel": "kitchen", "user": "marta", "message": "Is the oven safe?", "create_at": 1772532000000}}
                {"type": "post", "post": {"channel": "garden", "user": "piet", "message": "The hose is fine.", "create_at": 1772532060000}}
                """)).containsExactly("2 [piet › 2026-03-03 10:01] piet: The hose is fine.");
    }

    @Test
    void anAmountAndATopicAreKept() {
        assertThat(String.join(" ", texts("mixed.json", """
                [{"user": "marta", "message": "Paid the rent", "create_at": 1772532000000, "amount": 900},
                {"type": "m.room.topic", "event_id": "$1", "sender": "@piet:example.org", "origin_server_ts": 1772532060000, "content": {"topic": "Allotments"}}]
                """))).contains("amount: 900", "Allotments");
    }

    @Test
    void aLogWithATimeBeforeEachObject() {
        assertThat(placed("03.txt", """
                2026-03-03 09:59:00.000000 {"type":"join","channel":"#shed","timestamp":"1772531940.1","author":{"nickname":"piet"},"content":"piet has joined #shed"}
                2026-03-03 10:00:00.000000 {"type":"message","timestamp":"1772532000.1","author":{"nickname":"marta"},"content":"Where is the key?"}
                2026-03-03 10:01:00.000000 {"type":"message","timestamp":"1772532060.1","author":{"nickname":"piet"},"content":"It hangs behind the door."}
                """)).containsExactly("3 " + ANSWER);
    }

    @Test
    void aRecordThatOnlyHasACreatorAndADateKeepsItsFields() {
        assertThat(texts("tickets.json", """
                [{"creator": {"name": "marta"}, "created_date": "2026-03-03 10:00", "room": "cellar"},
                {"creator": {"name": "piet"}, "created_date": "2026-03-02 10:00", "room": "attic"}]
                """))
                .containsExactly(
                        "creator name: marta; created_date: 2026-03-03 10:00; room: cellar",
                        "creator name: piet; created_date: 2026-03-02 10:00; room: attic");
    }
}
