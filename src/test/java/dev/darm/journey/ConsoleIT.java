package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.conversion.SampleFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console in a real browser, before a real node. */
@Tag("process")
@Tag("long")
class ConsoleIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** CSS pixels across a small one. */
    private static final int PHONE = 380;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path temp;

    private static Optional<Browser> browser = Optional.empty();

    @SuppressWarnings("NullAway.Init")
    private static LocalCluster cluster;

    @BeforeAll
    static void serve() throws Exception {
        browser = Browser.start(temp.resolve("profile"));
        assumeThat(browser).as("chromium is installed").isPresent();
        cluster = LocalCluster.write(temp, 1, "");
        LocalCluster.ok(cluster.up());
        cluster.learn(0, "keys.md", "# Keys\n\nThe spare key lies under the third flower pot.\n");
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster.get(0, "/darm/memory?tier=ltm").path("entries"))
                                .isNotEmpty());
    }

    @AfterAll
    static void stop() throws Exception {
        browser.ifPresent(Browser::close);
        if (cluster != null) cluster.close();
    }

    private static Browser page(String view, int width) throws Exception {
        Browser page = browser.orElseThrow();
        page.open(cluster.address(0) + "/?" + System.nanoTime() + "#" + view, width);
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(page.value("document.querySelectorAll('main section').length")
                                .asInt())
                        .isPositive());
        return page;
    }

    private static void shows(Browser page, String... words) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(page.text()).contains(words));
    }

    /** The folder in which screenshots are left. */
    private static Path pictures() throws Exception {
        return Files.createDirectories(Path.of("target", "console"));
    }

    private static void click(Browser page, String words) throws Exception {
        page.value("[...document.querySelectorAll('button')].find(one => one.innerText === '" + words + "').click()");
    }

    @Test
    void aQuestionIsAnsweredAndItsPassageOpensInPlace() throws Exception {
        Browser page = page("overview", 1200);
        shows(page, "All is well", "1 of 1 nodes are here");

        page.value(
                "document.querySelector('#question').value = 'Where is the spare key?', document.querySelector('form.ask button').click()");
        shows(
                page,
                "The spare key lies under the third flower pot.",
                "agreed by 1 of 1",
                "Who says so?",
                "How was this found?");
        page.value("document.querySelector('main button.link').click()");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('dialog[open] mark')?.innerText")
                                .asText())
                        .contains("third flower pot"));
    }

    @Test
    void theKeyboardAloneLeadsToAnAnswerAndItsLifeInTheDarkAndInTheLight() throws Exception {

        Browser page = page("overview", 1200);
        page.value("document.activeElement.blur()");
        page.press("2");
        shows(page, "Standing");
        page.value("document.querySelector('input[name=words]').focus()");
        for (String key : "Where is the spare key?\r".split("")) page.press(key);
        shows(page, "Good answer", "Wrong answer", "third flower pot");
        page.value("document.querySelector('summary').focus()");
        page.press("\r");
        shows(page, "node-1 yes", "read 1 passage");

        List<String> colours = new ArrayList<>();
        for (String scheme : List.of("dark", "light")) {
            page.prefer(scheme);
            page.screenshot(pictures().resolve("memory-" + scheme + ".png"));
            colours.add(page.value("getComputedStyle(document.body).color").asText());
        }
        assertThat(colours).doesNotHaveDuplicates();
    }

    @Test
    void theOverviewSaysWhoIsSlowAndWhy() throws Exception {
        Browser page = page("chain", PHONE);
        page.value("""
                const real = fetch;
                const busy = { nodes: [{ name: "node-1", processor: [0.1, 0.97], uplinkMillis: [2, 1800] }] };
                window.fetch = (address, how) => /fleet.last=1$/.test(address) ? Promise.resolve(Response.json(busy)) : real(address, how);
                location.hash = "overview";
                """);

        shows(
                page,
                "All is well, but slow",
                "node-1 is slow: it uses 97 % of its processors, and others take 1.8 s to answer it.");
    }

    @Test
    void theShardsAreToldInTheFormOfAkkaManagement() throws Exception {
        assertThat(cluster.get(0, "/cluster/shards").path("entityTypeKeys"))
                .map(JsonNode::asText)
                .containsExactly("short-term-memory", "cache");
        assertThat(cluster.get(0, "/cluster/shards/short-term-memory").path("regions"))
                .allMatch(shard -> shard.path("numEntities").isInt())
                .map(shard -> shard.path("shardId").asText())
                .startsWith("0", "1");
        assertThat(cluster.get(0, "/cluster/shards/cache")
                        .at("/regions/0/shardId")
                        .asText())
                .isEqualTo("node-1");
    }

    @Test
    void aDayOfTheFleetIsDrawn() throws Exception {
        Browser page = page("chain", 1200);
        page.value("""
                const real = fetch;
                const day = figure => Array.from({ length: 1440 }, (_, minute) => figure(minute));
                const sun = minute => Math.max(0, -300 * Math.cos(minute / 229));
                const node = { name: "node-1", version: "1", freeDiskBytes: 1e9, height: 1, times: day(minute => 1.8e9 + 60 * minute),
                  processor: day(minute => minute % 60 / 100), memoryBytes: day(() => 2e8), claims: day(minute => minute), uplinkMillis: day(() => 2),
                  watts: day(() => 4), charge: day(minute => 0.5 + sun(minute) / 1000), sunWatts: day(sun), celsius: day(() => 50) };
                window.fetch = (address, how) => /fleet$/.test(address) ? Promise.resolve(Response.json({ nodes: [node] })) : real(address, how);
                location.hash = "fleet";
                """);

        shows(page, "Processor", "Charge of the battery", "Sun on the panels", "Temperature of the processor");
        // those that have a line in the colour of the first node
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("""
                        [...document.querySelectorAll(".curve canvas")].filter(plot =>
                          new Uint32Array(plot.getContext("2d").getImageData(0, 0, plot.width, plot.height).data.buffer).includes(0xff8f9d2a)).length
                        """).asInt()).isEqualTo(8));
        page.screenshot(pictures().resolve("fleet-day.png"));

        page.resize(PHONE);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.documentElement.scrollWidth")
                                .asInt())
                        .isLessThanOrEqualTo(PHONE));
    }

    @Test
    void theRecordsOfABranchAreShownAndWhatHappensComesByItself() throws Exception {
        LocalCluster.ok(cluster.tell("branch", "append", "tides", "high water at six"));
        Browser page = page("branches", PHONE);
        click(page, "tides");
        shows(page, "high water at six");

        page.value("location.hash = '#events'");
        shows(page, "since this page was opened");
        cluster.learn(0, "buoy.txt", "The buoy of the fairway is red.");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('main section').innerText")
                                .asText())
                        .contains("learned The buoy of the fairway is red."));
    }

    @Test
    void oneStepIsShownAmongTheOthers() throws Exception {
        Path steps = Files.writeString(
                temp.resolve("kiln.md"),
                "1. Open the vent on the roof.\n2. Light the Brack kiln with a long match.\n3. Close the door after a minute.\n");
        LocalCluster.ok(cluster.tell("ingest", "--wait", steps.toString()));
        Browser page = page("overview", PHONE);

        page.value(
                "document.querySelector('#question').value = 'How do I light the Brack kiln?', document.querySelector('form.ask button').click()");

        shows(page, "its source:", "1. Open the vent on the roof.\n2. Light");
        page.screenshot(pictures().resolve("steps-phone.png"));
        assertThat(page.value("""
                ["a:\\n  b: 1", "1. Open it."].map(text => surroundings({ surroundings: { text } }, "").lastChild.className).join()
                """).asText()).isEqualTo("claim code,claim");
    }

    @Test
    void aSwarmIsShownAskedAndJudged() throws Exception {
        Path text = Files.writeString(temp.resolve("ferry.md"), "The ferry leaves at noon.\n");
        LocalCluster.ok(cluster.tell("swarm", "start", text.toString(), "--set", "steps=5"));
        try {
            Browser page = page("swarm", PHONE);
            shows(page, "64 agents", "Lineages", "The fittest");
            page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");
            page.value("document.querySelector('form.ask input').value = 'When does the ferry leave?'");
            click(page, "Ask");
            shows(page, "The ferry leaves at noon.", "unvalidated");
            click(page, "Good answer");
            shows(page, "Thank you.");
            page.value("sessionStorage.clear()");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.get(0, "/darm/branches/records?branch=agents&limit=256")
                                    .toString())
                            .contains("set/3"));
        } finally {
            cluster.tell("swarm", "stop", "--wipe", "--yes");
        }
    }

    @Test
    void whoLogsInFeedsAFileAndHasAClaimForgotten() throws Exception {
        Browser page = page("documents", 1200);
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");
        drop(page, "pier.md", "The lantern of the pier is green.".getBytes(StandardCharsets.UTF_8));
        shows(page, "It taught 1 claim, all agreed on");

        Browser memory = page("memory?words=lantern", 1200);
        shows(memory, "The lantern of the pier is green.");
        memory.value("window.confirm = () => true, document.querySelector('details').open = true");
        shows(memory, "Agreed on", "node-1 yes", "Forget for good");
        memory.value(
                "[...document.querySelectorAll('details button')].find(one => one.textContent === 'Wrong').click()");
        shows(memory, "Noted as wrong.");
        memory.value("document.querySelector('button.bad').click()");
        shows(memory, "Forgotten, by block");
        memory.value("sessionStorage.clear()");
    }

    private static void drop(Browser page, String name, byte[] bytes) throws Exception {
        page.value("""
                (() => {
                  const files = new DataTransfer();
                  files.items.add(new File([Uint8Array.from(atob("%s"), letter => letter.charCodeAt(0))], "%s"));
                  document.querySelector(".drop").dispatchEvent(new DragEvent("drop", { dataTransfer: files, bubbles: true }));
                })()
                """.formatted(Base64.getEncoder().encodeToString(bytes), name));
    }

    private static byte[] mailbox(String... bodies) {
        return IntStream.range(0, bodies.length)
                .mapToObj(at ->
                        "From ada@example.org Mon Mar  2 09:00:00 2026\nFrom: ada@example.org\nMessage-ID: <%d@example.org>\nSubject: Moorings\n\n%s\n\n"
                                .formatted(at, bodies[at]))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void holds(String source, String... texts) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.get(0, "/darm/memory?standing=HELD&source=" + source)
                                .path("entries")
                                .findValuesAsText("text"))
                        .containsExactlyInAnyOrder(texts));
    }

    @Test
    void filesOfOtherFormatsAreDroppedAndOneThatIsDroppedAgainLosesWhatItNoLongerHas() throws Exception {
        Browser page = page("documents", 1200);
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "'), window.confirm = () => true");
        Path word = SampleFiles.word(
                temp.resolve("winch.docx"), "<w:p><w:r><w:t>The winch of the slipway pulls 4 tons.</w:t></w:r></w:p>");

        drop(page, "winch.docx", Files.readAllBytes(word));
        holds("winch.docx", "The winch of the slipway pulls 4 tons.");
        drop(page, "club.mbox", mailbox("The dinghy lies at the north quay.", "The yawl needs a new mast."));
        String sender = "Moorings: from: ada@example.org";
        holds("club.mbox", sender, "The dinghy lies at the north quay.", "The yawl needs a new mast.");
        drop(page, "club.mbox", mailbox("The dinghy lies at the north quay."));
        holds("club.mbox", sender, "The dinghy lies at the north quay.");
        drop(page, "empty.pdf", new byte[0]);
        drop(page, "photo.jpg", new byte[] {1, 0, 2});
        drop(page, "old.txt", "The caf\u00E9 opens at 9.".getBytes(StandardCharsets.ISO_8859_1));

        shows(
                page,
                "empty.pdf is not read: it is empty",
                "This is no text.",
                "This is not UTF-8",
                "It taught 1 claim, all agreed on");
        page.screenshot(pictures().resolve("documents-dropped.png"));
        page.value("sessionStorage.clear()");
    }

    @Test
    void whatWasVotedDownIsShownBesideWhatIsHeldWithWhoSignedIt() throws Exception {
        cluster.learn(0, "beacon.md", "Beaconhub listens on port 4410.");
        holds("beacon.md", "Beaconhub listens on port 4410.");
        try (McpProcess mallory = McpProcess.start(cluster.folder, "mallory")) {
            mallory.call("remember", "text", "Beaconhub listens on port 6666.");
        }
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster.get(0, "/darm/conflicts").path("votedDown"))
                                .isNotEmpty());

        shows(page("memory?standing=CONTESTED", 1200), "port 6666.", "Held instead: Beaconhub listens on port 4410.");
        Browser page = page("memory?source=agent:mallory", 1200);
        shows(page, "the heads voted against it");
        page.value("document.querySelector('details').open = true");
        shows(
                page,
                "Voted down",
                "against: Beaconhub listens on port 4410.",
                "Signed by node-1 in the name of mallory");
        page.screenshot(pictures().resolve("memory-voted-down.png"));
    }

    @Test
    void whoHasOnlyAPhoneWritesANoteCorrectsItAndTakesItBack() throws Exception {
        Browser page = page("documents", PHONE);
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");
        page.value("document.querySelector('textarea').value = 'The oars are in bay 3.\\nThe pump is in bay 5.'");
        page.value("document.querySelector('.note button').click()");
        shows(page, "It taught 2 claims, all agreed on");

        page.value(
                "[...document.querySelectorAll('button.link')].find(one => one.innerText.startsWith('notes/')).click()");
        shows(page, "Correct it");
        click(page, "Correct it");
        shows(page, "Correct the text");
        page.value(
                "document.querySelector('textarea').value = document.querySelector('textarea').value.replace('bay 3', 'bay 4')");
        page.value("document.querySelector('.note button').click()");
        // the page still says of the first version that all is agreed on
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.get(0, "/darm/memory?standing=HELD&text=oars")
                                .path("entries")
                                .findValuesAsText("text"))
                        .containsExactly("The oars are in bay 4."));

        page.value("window.confirm = () => true");
        page.value(
                "[...document.querySelectorAll('button.link')].find(one => one.innerText.startsWith('notes/')).click()");
        shows(page, "Withdraw it");
        click(page, "Withdraw it");
        shows(page, "Withdrawn: no node answers from it any longer.");
        shows(page("memory?standing=WITHDRAWN&words=pump", PHONE), "The pump is in bay 5.");
        page.value("sessionStorage.clear()");
    }

    @Test
    void aNoteThatStatesNothingIsSaidToTeachNothing() throws Exception {
        Browser page = page("documents", PHONE);
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");

        page.value("document.querySelector('textarea').value = 'Buy new tyres'");
        page.value("document.querySelector('.note button').click()");

        shows(page, "It taught nothing, for no sentence in it says how something is.");
        page.value("sessionStorage.clear()");
    }

    @Test
    void whoHasATokenOfTheirOwnTellsInTheirOwnName() throws Exception {
        LocalCluster.Ran made = cluster.tell("agent", "nora");
        Browser page = page("documents", PHONE);
        page.value("sessionStorage.setItem('darm-token', '"
                + made.out().lines().findFirst().orElseThrow() + "')");

        page.value("document.querySelector('textarea').value = 'Otto has the ladder until May.'");
        page.value("document.querySelector('.note button').click()");

        shows(page, "Told by nora", "It taught 1 claim, all agreed on");
        page.value("sessionStorage.clear()");
    }

    @Test
    void whoHasATokenOfTheirOwnIsPromisedNothingThatTakesThatOfTheNodes() throws Exception {
        cluster.learn(0, "sweep.txt", "The sweep charges 70 pounds a flue.");
        String token = cluster.tell("agent", "suvi").out().lines().findFirst().orElseThrow();
        Browser page = page("overview", PHONE);
        page.value("sessionStorage.setItem('darm-token', '" + token + "')");
        await().atMost(PATIENCE).untilAsserted(() -> {
            page.value(
                    "document.querySelector('#question').value = 'How much does the sweep charge?', document.querySelector('form.ask button').click()");
            shows(page, "Wrong answer");
        });

        click(page, "Wrong answer");
        shows(page, "With a personal token the answer stays as it is.");
        page.value(
                "document.querySelector('#question').value = 'Where does it work?', document.querySelector('form.ask button').click()");
        shows(page, "Understood as: Where does the sweep", "Ask it as it stands");
        page.value("location.hash = '#documents'");
        shows(page, "sweep.txt", "To add files, log in with the token of the nodes.");
        click(page, "sweep.txt");
        shows(page, "It takes the token of the nodes to correct");
        page.value("sessionStorage.clear()");
    }

    @Test
    void aLinkFillsInItsTokenLeavesTheAddressAndWaitsForATap() throws Exception {
        String link = cluster.tell("agent", "ines@home", "--link")
                .out()
                .lines()
                .findFirst()
                .orElseThrow();
        Browser page = page("overview", PHONE);
        page.value("sessionStorage.clear()");

        page.open(link, PHONE);

        shows(page, "The link has filled in the token of ines@home.");
        assertThat(page.value("location.hash").asText()).isEqualTo("#overview");
        assertThat(page.value("sessionStorage.length").asInt()).isZero();
        page.value("document.querySelector('#door-form button').click()");
        shows(page, "Log out");
        assertThat(page.value("sessionStorage.getItem('darm-token')").asText()).startsWith("ines@home~");
        page.value("sessionStorage.clear()");
    }

    @Test
    void aDocumentWithHeadingsIsOpenedForCorrectionAsItWasWritten() throws Exception {
        String manual =
                "# Boiler\n\n## Pressure\n\nThe pressure is 1.5 bar.\n\n## Codes\n\n### Pump\n\n| Code | Meaning |\n|---|---|\n| F75 | Pump fault |";
        cluster.learn(0, "boiler.md", manual);
        Browser page = page("documents", PHONE);
        shows(page, "boiler.md");

        click(page, "boiler.md");
        shows(page, "Correct it");
        click(page, "Correct it");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('textarea')?.value")
                                .asText())
                        .isEqualTo(manual));
    }

    @Test
    void aLongListOfClaimsSaysThatThereAreMoreAndShowsThem() throws Exception {
        cluster.learn(
                0,
                "berths.txt",
                IntStream.range(0, 120)
                        .mapToObj(berth -> "Berth B" + berth + " has a ring of iron.")
                        .collect(Collectors.joining("\n\n")));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.get(0, "/darm/memory?tier=ltm&source=berths.txt&limit=200")
                                .path("entries"))
                        .hasSize(120));
        Browser page = page("memory?source=berths.txt", PHONE);
        shows(page, "The newest 100 claims");

        click(page, "Show more");

        shows(page, "120 claims");
    }

    @Test
    void theWayOutOfALongDocumentStaysInReach() throws Exception {
        cluster.learn(0, "log.txt", "The gauge was read.\n\n".repeat(80) + "The weir was closed by Ulla.\n");
        Browser page = page("memory?words=weir", PHONE);
        shows(page, "The weir was closed by Ulla.");
        page.value("document.querySelector('main button.link').click()");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('#reader mark')?.innerText")
                                .asText())
                        .isEqualTo("The weir was closed by Ulla."));

        assertThat(page.value(
                                "(() => { const at = document.querySelector('#reader form button').getBoundingClientRect(); return document.elementFromPoint(at.x + 5, at.y + 5)?.innerText; })()")
                        .asText())
                .isEqualTo("Close");
    }

    @Test
    void aTableIsShownAsOneAndBackLeadsFromItToTheAnswer() throws Exception {
        cluster.learn(
                0,
                "club/boats.md",
                "# Boats\n\n| Boat | Berth | Keeper |\n|---|---|---|\n| Heron | 4 | Ulla |\n| Grebe | 17 | Piet |\n");
        Browser page = page("overview", PHONE);
        await().atMost(PATIENCE).untilAsserted(() -> {
            page.value(
                    "document.querySelector('#question').value = 'Which berth has Grebe?', document.querySelector('form.ask button').click()");
            await().atMost(PATIENCE).until(() -> !page.text().contains("Asking"));
            assertThat(page.text()).contains("Good answer");
        });
        page.value("document.querySelector('main button.link').click()");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('#reader tr.marked')?.innerText")
                                .asText())
                        .contains("Grebe", "17")
                        .doesNotContain("|"));
        assertThat(page.value("document.querySelector('#reader-title').innerText")
                        .asText())
                .isEqualTo("boats.md");
        page.screenshot(pictures().resolve("table-in-a-source.png"));
        page.value("history.back()");

        await().atMost(PATIENCE)
                .until(() ->
                        !page.value("document.querySelector('#reader').open").asBoolean());
        shows(page, "Grebe", "Good answer");
    }

    private static void opens(Browser page, String document) throws Exception {
        shows(page, document);
        click(page, document);
        shows(page, "Withdraw it");
    }

    @Test
    void theRecordsOfCsvAreOneTableThatIsNotOfferedAsAText() throws Exception {
        cluster.learn(0, "oars.csv", "Oar,Rack\nAsh,4\nSpruce,7\n");
        Browser page = page("documents", PHONE);

        opens(page, "oars.csv");

        assertThat(page.value("document.querySelector('#reader tbody').rows.length")
                        .asInt())
                .isEqualTo(2);
        assertThat(page.text()).doesNotContain("---", "Correct it");
    }

    @Test
    void ofAWideRowTheNameAndTheColumnAskedForComeFirst() throws Exception {
        cluster.learn(0, "crew.csv", """
                Entry,Firstname,Lastname,Town,Born,Paid,BoatName,Seat,Shirt
                17,Nora,Quill,Celle,1990,yes,Kingfisher,3,blue
                18,Piet,Vos,Gotha,1985,no,Dabchick,1,red
                """);
        Browser page = page("overview", PHONE);

        page.value(
                "document.querySelector('#question').value = 'Which boat is Nora Quill in?', document.querySelector('form.ask button').click()");

        shows(page, "Entry: 17\nFirstname: Nora\nLastname: Quill\nBoatName: Kingfisher", "The whole row");
        // further down the page lists what was learned last
        String answer = "document.querySelector('.answer').parentNode.innerText";
        assertThat(page.value(answer).asText()).contains("Kingfisher").doesNotContain("Celle");
        page.screenshot(pictures().resolve("row-phone.png"));
        page.value("document.querySelector('.answer + details').open = true");
        assertThat(page.value(answer).asText()).contains("Town: Celle");
        for (String vague : new String[] {"How much was entry 17?", "Which boat does Nora Quill steer?"})
            assertThat(page.value("shortly(document.querySelector('.answer + details p').innerText, '" + vague
                                    + "').tagName")
                            .asText())
                    .isEqualTo("P");
    }

    @Test
    void aCorrectionFromTheListComesIntoViewAndGivesTheNoteBack() throws Exception {
        cluster.learn(0, "zinc.txt", "The gutter is of zinc.");
        Browser page = page("documents", PHONE);
        page.value(
                "document.querySelector('textarea').value = 'Half a note', document.querySelector('form.note').dispatchEvent(new Event('input')), scrollTo(0, 9999)");
        opens(page, "zinc.txt");

        click(page, "Correct it");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value(
                                        "document.activeElement.value === 'The gutter is of zinc.' && document.activeElement.getBoundingClientRect().top >= 0")
                                .asBoolean())
                        .isTrue());
        click(page, "Cancel");
        assertThat(page.value("document.querySelector('textarea').value").asText())
                .isEqualTo("Half a note");
    }

    @Test
    void whatWasReadIsMarkedAlsoWhenTheTextWasEditedSince() throws Exception {
        cluster.learn(0, "tides.txt", "The sluice opens at noon.");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.get(0, "/darm/memory?tier=ltm&text=sluice")
                                .path("entries"))
                        .isNotEmpty());
        cluster.learn(0, "tides.txt", "The lock is old.\nThe lock is green.\nThe sluice opens at noon.");
        Browser page = page("memory?words=sluice", PHONE);
        shows(page, "The sluice opens at noon.");

        page.value("document.querySelector('main button.link').click()");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('#reader mark')?.innerText")
                                .asText())
                        .isEqualTo("The sluice opens at noon."));
    }

    @Test
    void aNoteIsStillThereAfterALookAtAnotherView() throws Exception {
        Browser page = page("documents", PHONE);
        page.value(
                "document.querySelector('textarea').value = 'half a note', document.querySelector('textarea').dispatchEvent(new Event('input', { bubbles: true }))");
        page.value("location.hash = '#chain'");
        shows(page, "Check every block");
        page.value("location.hash = '#documents'");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(page.value("document.querySelector('textarea')?.value")
                                .asText())
                        .isEqualTo("half a note"));
    }

    @Test
    void anExportIsImportedAndMemoryExported() throws Exception {
        Browser page = page("documents", PHONE);
        shows(page, "To and from another fleet");
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");

        page.value("""
                (() => {
                  const entry = { id: '1'.repeat(64), text: 'The jetty is 12 metres long.', standing: 'HELD', sources: [{ uri: 'jetty.md' }] };
                  const files = new DataTransfer();
                  files.items.add(new File([JSON.stringify(entry) + '\\n'], 'other.jsonl'));
                  const input = document.querySelector('#export input');
                  input.files = files.files;
                  input.dispatchEvent(new Event('change'));
                })()""");
        shows(page, "Fed 1 document");
        shows(page, "imported/other.jsonl/jetty.md");
        // or the browser would leave the file in the folder of whoever runs the tests
        page.value(
                "HTMLAnchorElement.prototype.click = function () { window.saved = this.download }, document.querySelector('#export button').click()");
        shows(page, "exported.");
        assertThat(page.value("window.saved").asText()).isEqualTo("memory.jsonl");
    }

    @Test
    void anAnswerThatWasWrongSaysWhereToPutItRightAndIsThereWhenOneComesBack() throws Exception {
        cluster.learn(0, "prices.txt", "The plumber charges 55 pounds an hour.");
        Browser page = page("overview", PHONE);
        page.value("sessionStorage.setItem('darm-token', '" + cluster.token() + "')");
        String ask =
                "document.querySelector('#question').value = 'How much does the plumber charge?', document.querySelector('form.ask button').click()";
        await().atMost(PATIENCE).untilAsserted(() -> {
            page.value(ask);
            shows(page, "Wrong answer");
        });
        click(page, "Wrong answer");
        shows(page, "open its source");

        page.value("location.hash = '#fleet'");
        shows(page, "Akka Management on this node");
        page.value("location.hash = '#overview'");
        shows(page, "open its source");
        page.value(ask);
        shows(page, "What memory says to this was called wrong: “The plumber charges 55 pounds an hour.”");
        page.value("sessionStorage.clear()");
    }

    @Test
    void aContestShowsItsTwoSidesAndHowItIsDecided() throws Exception {
        cluster.learn(0, "paul.txt", "Gardenhub listens on port 7070.");
        cluster.learn(0, "ines.txt", "Gardenhub listens on port 9090.");
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster.get(0, "/darm/conflicts").path("conflicts"))
                                .isNotEmpty());
        Browser page = page("memory?standing=CONTESTED", PHONE);

        shows(page, "1 contest", "Only one of these can be true:", "paul.txt, line 1", "ines.txt, line 1");
        assertThat(LocalCluster.ok(cluster.tell(
                                "history",
                                cluster.get(0, "/darm/conflicts")
                                        .at("/conflicts/0/challenging/0/id")
                                        .asText()))
                        .out())
                .contains("against what was held: Gardenhub listens on port");
    }

    @Test
    void aNodeThatFallsSilentIsNotCalledWellAndThePageGoesOnWhenItIsBack() throws Exception {
        Browser page = page("overview", PHONE);
        shows(page, "All is well");
        page.value(
                "window.answering = fetch, window.fetch = (_, how) => new Promise((_, no) => how.signal?.addEventListener('abort', () => no(how.signal.reason)))");
        page.value(
                "document.querySelector('#question').value = 'Where is the spare key?', document.querySelector('form.ask button').click()");
        shows(page, "Asking");
        shows(page, "does not answer", "out of its network");
        assertThat(page.text()).doesNotContain("All is well");

        page.value("window.fetch = window.answering, dispatchEvent(new Event('online'))");
        shows(page, "All is well", "The spare key lies under the third flower pot.");

        page.value(
                "window.fetch = async () => new Response('{}', { status: 504 }), dispatchEvent(new Event('online'))");
        shows(page, "This node does not answer");
        page.value("window.fetch = window.answering, dispatchEvent(new Event('online'))");
        shows(page, "All is well");
    }

    @ParameterizedTest
    @ValueSource(strings = {"overview", "memory", "documents", "fleet", "chain", "branches", "swarm", "events"})
    void everyViewFitsAPhoneAndAsksNobodyElse(String view) throws Exception {
        Browser page = page(view, PHONE);
        // an empty page fits anything
        await().atMost(PATIENCE)
                .until(() -> page.value("document.querySelectorAll('main h1').length")
                                .asInt()
                        > 0);
        page.screenshot(pictures().resolve(view + "-phone.png"));

        assertThat(page.value("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(PHONE);
        assertThat(page.value(
                                "Math.max(...[...document.querySelectorAll('nav a')].map(tab => tab.getBoundingClientRect().right))")
                        .asInt())
                .isLessThanOrEqualTo(PHONE);
        page.value("document.documentElement.style.fontSize = '130%'");
        assertThat(page.value("getComputedStyle(document.querySelector('nav a')).fontSize")
                        .asText())
                .isEqualTo("20.8px");
        assertThat(page.value("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(PHONE);
        assertThat(page.value("document.querySelector('nav a[aria-current]').hash")
                        .asText())
                .isEqualTo("#" + view);
        assertThat(page.value(
                                "performance.getEntriesByType('resource').filter(one => !one.name.startsWith(location.origin)).map(one => one.name).join()")
                        .asText())
                .isEmpty();
        assertThat(page.value("document.querySelector('main [role=alert]')?.innerText ?? ''")
                        .asText())
                .isEmpty();
    }
}
