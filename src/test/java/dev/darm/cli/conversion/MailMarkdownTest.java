package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mails: title, date, sender, and only what this mail adds. */
class MailMarkdownTest {

    private static final String HEAD = """
            From: =?utf-8?Q?Marta_H=C3=B6lm?= <marta@example.org>
            To: Ben <ben@example.org>
            Subject: Re: The pump
            Date: Wed, 31 Dec 2025 21:04:05 +0100
            Message-ID: <1@example.org>
            """;

    private static final String FRONT =
            "---\ntitle: The pump\ndate: 2025-12-31T21:04:05+01:00\nfrom: Marta Hölm\n---\n\n";

    @TempDir
    Path folder;

    private static String markdown(String mail) throws IOException {
        MailMarkdown read = MailMarkdown.of(mail.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        return read.front().text() + read.text();
    }

    @Test
    void aReplyIsWithoutWhatItAnswersAndWithoutItsSignature() throws IOException {
        assertThat(markdown(HEAD + """
                        Content-Type: text/plain; charset=utf-8

                        The port is 70.

                        On Tue, 30 Dec 2025 at 10:00,
                        Ben <ben@example.org> wrote:
                        > Which port?
                        > And why?

                        Because of the key.

                        --\s
                        Marta
                        Harbour office
                        """)).isEqualTo(FRONT + "The port is 70.\n\nBecause of the key.");
    }

    @Test
    void aReplyBetweenTheQuotesOfGmailStaysAndTheyGo() throws IOException {
        assertThat(markdown(HEAD + """
                        Content-Type: text/html; charset=utf-8

                        <div class="gmail_quote"><div class="gmail_attr">On Tue, 30 Dec 2025, Ben wrote:</div>
                        <blockquote class="gmail_quote">I have the ladder.</blockquote><div>I have the paint.</div></div>
                        """)).endsWith("I have the paint.").doesNotContain("ladder", "wrote");
    }

    @Test
    void whatOutlookPutsUnderAReplyGoes() throws IOException {
        assertThat(markdown(HEAD + """

                        It is 70.

                        From: Ben
                        Sent: Tuesday
                        To: Marta
                        Subject: The pump

                        Which port?
                        """)).isEqualTo(FRONT + "It is 70.");
    }

    @Test
    void aMailThatOnlyPassesAnotherOnKeepsIt() throws IOException {
        assertThat(markdown(HEAD + """

                        -------- Forwarded Message --------
                        Which port?
                        """)).isEqualTo(FRONT + "Which port?");
    }

    @Test
    void aWordAboveAMailThatIsPassedOnDoesNotTakeItsPlace() throws IOException {
        assertThat(markdown(HEAD + """

                        FYI
                        ---------- Forwarded message ---------
                        From: Ada <ada@example.org>
                        Date: Mon, 2 Mar 2026
                        Subject: Pump

                        The pump comes on Friday.
                        """))
                .isEqualTo(FRONT + "FYI\n\n## Ada, Mon, 2 Mar 2026\n\nThe pump comes on Friday.");
        assertThat(markdown(HEAD + """
                        Content-Type: text/html

                        <p>FYI</p><div class="gmail_quote"><div class="gmail_attr">---------- Forwarded message ---------<br>From: <b>Ada</b><br>Date: Mon, 2 Mar 2026<br></div><p>The pump comes on Friday.</p></div>
                        """))
                .isEqualTo(FRONT + "FYI\n\n## Ada, Mon, 2 Mar 2026\n\nThe pump comes on Friday.");
    }

    @Test
    void aMailThatSaysAllInItsSubjectIsNotEmpty() throws IOException {
        assertThat(markdown(HEAD + "\n")).isEqualTo(FRONT + "Re: The pump");
    }

    @Test
    void aPageIsReadWhereTheTextBesideItOnlyPointsToIt() throws IOException {
        assertThat(markdown(HEAD + """
                        Content-Type: multipart/mixed; boundary=m

                        --m
                        Content-Type: multipart/alternative; boundary=a

                        --a
                        Content-Type: text/plain

                        See the page.
                        --a
                        Content-Type: text/html; charset=utf-8
                        Content-Transfer-Encoding: quoted-printable

                        <p>The ports of all pumps of the harbour are these, as of to=
                        day:</p><ul><li>70</li></ul><blockquote type=3D"cite">old</blockquote>
                        --a--
                        --m
                        Content-Type: text/plain; name=a.txt
                        Content-Disposition: attachment; filename=a.txt

                        attached
                        --m--
                        """))
                .isEqualTo(FRONT + "The ports of all pumps of the harbour are these, as of today:\n\n- 70");
    }

    @Test
    void aMailboxGivesATextAMailWhoseNameStays() throws Exception {
        String second = HEAD.replace("<1@", "<2@").replace("The pump", "Keys");
        String both = "From a Wed Dec 31 21:04:05 2025\n" + HEAD + "\n>From here on it is 70.\n\n"
                + "From b Wed Dec 31 21:05:05 2025\n" + second + "\nThey are here.\n";
        List<ConvertedText> all = SampleFiles.texts(
                Files.writeString(folder.resolve("a.mbox"), both), FileFormat.MAILBOX, ConversionLimits.DEFAULT);
        List<ConvertedText> later = SampleFiles.texts(
                Files.writeString(folder.resolve("b.mbox"), both.substring(both.indexOf("From b"))),
                FileFormat.MAILBOX,
                ConversionLimits.DEFAULT);

        assertThat(all)
                .extracting(ConvertedText::text)
                .containsExactly(
                        FRONT + "From here on it is 70.", FRONT.replace("The pump", "Keys") + "They are here.");
        assertThat(all.getFirst().name()).startsWith("#2025-12-31-");
        assertThat(later).containsExactly(all.getLast());
    }

    @Test
    void aMailboxIsKnownByItsFirstLines() {
        String archive = "From ada at example.org  Thu Jan 27 19:01:49 2011\nFrom: ada at example.org (Ada)\n";

        assertThat(FileFormat.of("2011-January.txt", archive.getBytes(StandardCharsets.UTF_8)))
                .contains(FileFormat.MAILBOX);
        assertThat(FileFormat.of(
                        "diary.txt",
                        "From noon to 19:01:49 it rained.\nThen it cleared.".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void whatTheSenderSaysOfThemselvesStandsUnderTheirNameAndTheFooterOfAListIsLeftOut() throws IOException {
        assertThat(
                        markdown(
                                HEAD
                                        + "\nThe pump is red.\n\nI have 14 hives\nin the orchard.\n\nTo unsubscribe, write to the owner of the list.\n"))
                .isEqualTo(FRONT + "The pump is red.\n\n> [!quote] Marta Hölm\n> I have 14 hives\n> in the orchard.");
    }

    @Test
    void anOlderMailInHtmlIsLeftOutAlsoWhereNoClassMarksIt() throws IOException {
        String reply = HEAD + "Content-Type: text/html\n\n<p>The pump is red.</p>";

        assertThat(
                        markdown(
                                reply
                                        + "<div><p><b>From:</b> Ben<br><b>Sent:</b> Monday<br><b>Subject:</b> The pump</p></div>It is green.<p>Or blue.</p>"))
                .isEqualTo(FRONT + "The pump is red.");
        assertThat(markdown(reply + "<p>From: Ulm<br>To: Metz<br>Date: 12 May</p><p>Your seat is 42.</p>"))
                .contains("seat is 42");
        assertThat(markdown(reply + "<p>It is old. Ben wrote:</p><blockquote>It leaks.</blockquote>"))
                .contains("It is old", "It leaks");
        assertThat(markdown(reply + "<div>On Monday Ben wrote:</div><blockquote>It is green.</blockquote>"))
                .isEqualTo(FRONT + "The pump is red.");
    }

    @Test
    void aQuotedQuestionHeadsItsReplyAndNothingElseOfTheQuotationStays() {
        assertThat(MailReply.ofPlain("""
                        On Monday, Ida wrote:
                        > The pump is loud. Does it have to run
                        > at night?

                        No, never.

                        > The shed is locked.

                        The key hangs in the hall.

                        > Can you come on Friday?
                        """, false, MailReply.Kind.REPLY)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .map(String::strip))
                .containsExactly("## Does it have to run at night?", "No, never.", "##", "The key hangs in the hall.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\nFYI\n\nFrom: Ada <ada@example.org>\nSent: Monday\nTo: Marta\nSubject: Bees\n\nI have 14 hives.\n",
                "\nFYI\n\n-----Original Message-----\nFrom: Ada\nSent: Monday\nTo: Marta <m@example.org>; Ben\n<b@example.org>\n"
                        + "Subject: Bees\n\nI have 14 hives.\n\nFrom: Ben\nSent: Sunday\nSubject: Bees\n\nI have none.\n",
                "\nFYI\n\n> Begin forwarded message:\n>\n> From: Ada\n> Subject: Bees\n> Date: Monday\n>\n> I have 14 hives.\n",
                "Content-Type: text/html\n\n<p>FYI</p><div id=appendonsend></div><hr><div id=divRplyFwdMsg><font><b>From:</b> Ada<br>"
                        + "<b>Sent:</b> Monday<br><b>Subject:</b> Bees</font><div>&nbsp;</div></div><p>I have 14 hives.</p>"
            })
    void aMailThatIsPassedOnStaysThatOfItsOwnSender(String body) throws IOException {
        assertThat(markdown(HEAD.replace("Re:", "FW:") + body))
                .isEqualTo(FRONT + "FYI\n\n## Ada, Monday\n\nI have 14 hives.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesOneThatWasPassedOnTwice(boolean html) throws IOException {
        String body =
                "FYI\n\nFrom: Ben\nSent: Tuesday\nSubject: FW: Bees\n\nSee below\n\nFrom: Ada\nSent: Monday\nSubject: Bees\n\nI have 14 hives.";
        if (html) body = "<p>" + body.replace("\n\n", "</p><p>").replace("\n", "<br>");

        assertThat(markdown(HEAD.replace("Re:", "FW:") + (html ? "Content-Type: text/html\n\n" : "\n") + body))
                .isEqualTo(FRONT + "FYI\n\n## Ben, Tuesday\n\nSee below\n\n## Ada, Monday\n\nI have 14 hives.");
    }

    @Test
    void rulesAroundATitleBeginNoOtherMail() throws IOException {
        String rule = "_".repeat(30) + "\n";

        assertThat(markdown(HEAD.replace("Re: ", "") + "\n" + rule + "News\n" + rule + "The gate code is 4711.\n"))
                .contains("4711");
    }

    @Test
    void soDoesOneThatIsAPartOfItsOwn() throws IOException {
        assertThat(markdown(HEAD + """
                        Content-Type: message/rfc822

                        From: Ada <ada@example.org>
                        Date: Mon, 2 Mar 2026 10:00:00 +0100

                        I have 14 hives.
                        """)).isEqualTo(FRONT + "## Ada, 2026-03-02\n\nI have 14 hives.");
    }

    @Test
    void aTicketIsNoOlderMail() throws IOException {
        assertThat(markdown(HEAD + "\nYour trip\nFrom: Ulm\nTo: Metz\nDate: 12 May\nYour seat is 42.\n"))
                .contains("To: Metz", "seat is 42");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"X-Gmail-Labels: Opened,Spam", "X-Gmail-Labels: Drafts", "X-Mozilla-Status: 0009", "X-Status: AD"
            })
    void spamDraftsAndDeletedMailsOfAMailboxAreLeftOut(String mark) throws Exception {
        String both = "From a Wed Dec 31 21:04:05 2025\nX-Gmail-Labels: Spam reports\nX-Mozilla-Status: 0001\n" + HEAD
                + "\nIt is 70.\n\nFrom b Wed Dec 31 21:05:05 2025\n" + mark + "\n" + HEAD.replace("<1@", "<2@")
                + "\nIt is 80.\n";

        assertThat(SampleFiles.text(Files.writeString(folder.resolve("a.mbox"), both), FileFormat.MAILBOX))
                .isEqualTo(FRONT + "It is 70.");
    }
}
