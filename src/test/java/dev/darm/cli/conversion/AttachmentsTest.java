package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files within mails, the mails of a Maildir, and what is said of those that are not read. */
class AttachmentsTest {

    @TempDir
    Path folder;

    private byte[] word(String text) throws IOException {
        return Files.readAllBytes(
                SampleFiles.word(folder.resolve("a.docx"), "<w:p><w:r><w:t>" + text + "</w:t></w:r></w:p>"));
    }

    private static String file(String fields, byte[] bytes) {
        return "--b\n" + fields + "\nContent-Transfer-Encoding: base64\n\n"
                + Base64.getMimeEncoder().encodeToString(bytes) + "\n";
    }

    private static String attached(String name, byte[] bytes) {
        return file("Content-Type: application/octet-stream\nContent-Disposition: attachment; filename=" + name, bytes);
    }

    private static String mail(String id, String files) {
        return """
                Message-ID: <%s@example.org>
                From: ada@example.org
                Date: Fri, 3 Apr 2026 09:00:00 +0000
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: text/plain

                It is mail %s.
                %s--b--
                """.formatted(id, id, files);
    }

    @Test
    void aDocumentIsKnownHoweverItsMailProgramNamesIt() throws Exception {
        byte[] some = {1};
        Path mail = Files.writeString(
                folder.resolve("a.eml"),
                mail(
                        "one",
                        file("Content-Type: application/pdf; name=\"=?UTF-8?Q?M=C3=A4rz?=.pdf\"", some)
                                + file(
                                        "Content-Type: application/pdf\nContent-Disposition: inline; filename*=UTF-8''K%C3%A4se.pdf",
                                        some)
                                + attached("\"a/b#c.docx\"", some)
                                + attached("\"a/b#c.docx\"", some)
                                + attached("scan", "%PDF-1.4".getBytes(StandardCharsets.UTF_8))
                                + attached("photos.zip", some)
                                + file("Content-Type: image/png; name=logo.png", some)
                                + file(
                                        "Content-Type: application/pgp-signature\nContent-Disposition: attachment",
                                        some)));

        assertThat(SampleFiles.pieces(mail, FileFormat.MAIL, ConversionLimits.DEFAULT, Attachment.class))
                .extracting(Attachment::name)
                .containsExactly(
                        "#attachments/März.pdf",
                        "#attachments/Käse.pdf",
                        "#attachments/a b c.docx",
                        "#attachments/2/a b c.docx",
                        "#attachments/scan");
        assertThat(SampleFiles.pieces(mail, FileFormat.MAIL, ConversionLimits.DEFAULT, Omission.class))
                .containsExactly(new Omission(Omission.Kind.ATTACHMENT, "photos.zip"));
    }

    @Test
    @Tag("process")
    void anAttachmentThatCannotBeReadCostsNoOtherTextAndIsNamed() throws Exception {
        String from = "\nFrom ada Fri Apr  3 09:00:00 2026\n";
        Path box = Files.writeString(
                folder.resolve("a.mbox"),
                from + mail("one", attached("long.docx", word("Wick ".repeat(10 << 20))))
                        + from + "X-Status: D\n" + mail("two", "")
                        + from + mail("three", attached("lease.docx", word("The rent is 900."))));
        List<ConvertedText> texts = new ArrayList<>();

        try (Conversion conversion =
                new Conversion(new ConversionLimits(48, Duration.ofMinutes(2), 1L << 30, 1L << 30))) {
            LeftOut leftOut =
                    conversion.convert(box, FileFormat.MAILBOX, texts::add).orElseThrow();

            assertThat(leftOut.forNow()).containsExactly(texts.getFirst().name() + "#attachments/long.docx");
            assertThat(leftOut.words())
                    .isEqualTo("1 mail that is spam, a draft or deleted;"
                            + " 1 attachment (long.docx: reading it takes more than 48 MB of memory)");
        }
        assertThat(texts).hasSize(3);
        assertThat(texts.getLast())
                .isEqualTo(
                        new ConvertedText(texts.get(1).name() + "#attachments/lease.docx", true, "The rent is 900."));
    }

    @Test
    @Tag("process")
    void aTakerThatFailsLeavesNothingOfItsFileForTheNext() throws Exception {
        Path mail = Files.writeString(folder.resolve("a.eml"), mail("one", attached("a.docx", word("Old."))));
        Path deleted = Files.writeString(folder.resolve("17.host:2,ST"), mail("two", ""));

        try (Conversion conversion = new Conversion(ConversionLimits.DEFAULT)) {
            assertThatThrownBy(() -> conversion.convert(mail, FileFormat.MAIL, _ -> {
                        throw new IllegalStateException("no node");
                    }))
                    .hasMessage("no node");
            assertThatThrownBy(() -> conversion.convert(deleted, FileFormat.MAIL, _ -> {}))
                    .isInstanceOfSatisfying(
                            NotConverted.class, e -> assertThat(e.isEmpty()).isTrue())
                    .hasMessageContaining("a draft or deleted");
        }
    }

    @Test
    void aMailWithoutAnEndingIsKnownByItsFieldsAndANoteIsNone() {
        assertThat(format("17.M1P1.host:2,S", mail("one", ""))).hasValue(FileFormat.MAIL);
        assertThat(format("mail/new/17.M1.example.org", mail("one", ""))).hasValue(FileFormat.MAIL);
        assertThat(format("log", "Received: 20 crates\nReceived: 3 drums\nReceived: 1 pump"))
                .isEmpty();
        assertThat(format("order.yaml", "From: a@example.org\nTo: Ben\nReceived: today\nAmount: 3"))
                .isEmpty();
        assertThat(format("memo.txt", "From: Ada\nTo: Ben\nSubject: Pier\n\nIt is long."))
                .isEmpty();
        assertThat(format("parcel.txt", "From: Ada\nTo: Ben\nReceived: today\nIt is heavy.\nAnd wet."))
                .isEmpty();
    }

    private static Optional<FileFormat> format(String name, String text) {
        return FileFormat.of(name, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void ofManyOmissionsTheFirstAreNamed() {
        Omissions omissions = new Omissions();
        assertThat(omissions.words()).isEmpty();
        for (int page = 2; page < 7; page++) omissions.add(new Omission(Omission.Kind.PICTURED_PAGE, page));
        omissions.add(new Omission(Omission.Kind.HIDDEN_SHEET, "Old\n\trates").within("a.xlsx"));

        assertThat(omissions.words())
                .hasValue("5 pages that are pictures (2, 3, 4, …); 1 hidden sheet (Old rates of a.xlsx)");
    }
}
