package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Interruption;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Learning;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Feeds files, folders or standard input. */
@Command(
        name = "ingest",
        mixinStandardHelpOptions = true,
        description = {
            "Feeds Markdown (.md), AsciiDoc, reStructuredText, Org, wiki pages (.wiki, .textile), LaTeX, plain text, HTML, PDF, DOCX, XLSX, PPTX, ODT, ODS, ODP, RTF, EPUB, calendars, contacts, subtitles, notebooks, exports of programs for notes, mail"
                    + " (.eml, .mbox), exported chats (.json), exports of Joplin (.jex), records (.csv, .tsv, .yaml, .json; fields that are"
                    + " named as passwords or keys are not read), and facts in JSON (.jsonl, .json: {\"text\":…} or"
                    + " {\"subject\":…,\"relation\":…,\"object\":…,\"source\":…,\"time\":…}, or the memory file of the MCP"
                    + " memory server). Folders are walked; hidden files and folders, node_modules, and files that hold no"
                    + " text are left out, the latter with a reason.",
            "A file .darmignore in a folder names more to leave out, as a .gitignore does. So are temporary files, recycle"
                    + " bins, and the copies that Syncthing, Dropbox and the like make of a conflict. What these said is withdrawn.",
            "Fed again, a folder also withdraws what files said that are gone from it, when they were fed from this machine."
                    + " When most of its files are gone it may only be out of reach, and nothing is withdrawn.",
            "Ends with 65 when a file that you named was left out, or read in part only.",
            "Interrupted, it can be run again: what was acknowledged is there, and a document fed twice adds nothing."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm ingest docs/",
            "  ./darm ingest notes.md paper.pdf inbox.mbox --wait",
            "  ./darm ingest --watch ~/notes               keep a folder in step until Ctrl-C",
            "  ./darm ingest --dry-run minutes.pdf         what would be learned, line by line",
            "  echo 'The kettle holds two litres.' | ./darm ingest -",
            "  ./darm ingest docs/ --node 10.0.0.5:8551,10.0.0.6:8551 --token \"$TOKEN\""
        })
final class IngestCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files, folders, or - for standard input.")
    List<String> paths = List.of();

    @Option(
            names = "--wait",
            description = "Wait until every node in reach knows it: all is read, and the claims are agreed on or turned"
                    + " down.")
    boolean wait;

    @Option(
            names = "--watch",
            description = "Keep the folders in step until Ctrl-C: what is new or edited is fed, what is deleted is"
                    + " withdrawn. What changed while it did not run is made up for when it starts.")
    boolean watch;

    @Option(
            names = "--withdraw-all",
            description = "Withdraw what is gone also when most files of a folder are, or all of one within it.")
    boolean withdrawAll;

    @Option(
            names = "--dry-run",
            description =
                    "Feed nothing, and need no node: show the claims that would be read, and the lines that give none.")
    boolean dryRun;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (paths.stream().anyMatch(String::isBlank))
            throw new Failure(
                    ExitCode.USAGE, "one of the names is empty; expected a file or folder, or . for this one");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        if (dryRun) return new DryRun(out).show(paths).code();
        NodeApi api = target.api();
        if (watch) return watch(api, out);
        Ingestion ingestion = new Ingestion(api, out, err).withdrawAll(withdrawAll);
        Ingestion.Totals totals = ingestion.feed(paths);
        if (wait) {
            try (var _ = Interruption.lastWord(
                    err, () -> "what was fed is kept, and the nodes go on learning; `./darm status` shows how far.")) {
                out.println(new LearningWait(api, target.addresses(), ingestion.names(), err)
                        .await()
                        .done());
            }
        } else if (totals.accepted() > 0) {
            tellWhen(api, out);
        }
        out.flush();
        if (totals.failed() > 0) {
            FullDisks.of(target).forEach(err::println);
            return ExitCode.UNAVAILABLE.code();
        }
        return totals.namedButSkipped() == 0 ? ExitCode.OK.code() : ExitCode.BAD_INPUT.code();
    }

    private int watch(NodeApi api, PrintWriter out) throws InterruptedException, IOException {
        List<Path> folders = paths.stream().map(Path::of).toList();
        for (Path folder : folders)
            if (!Files.isDirectory(folder))
                throw new Failure(ExitCode.NO_INPUT, folder + " is no folder; --watch keeps folders in step");
        try (FileReading reading = new FileReading();
                FolderEvents events = new FolderEvents()) {
            Optional<String> token = target.token();
            FedFiles record = record(api, out);
            out.printf("Watching %s; Ctrl-C ends it.%n", String.join(", ", paths));
            out.flush();
            FolderWatch keeping = new FolderWatch(folders, api, reading, record, withdrawAll, out);
            while (true) {
                Duration next = keeping.look(System.nanoTime() / 1_000_000);
                events.watch(keeping.walked());
                events.await(next);
                // a deployment that was made anew has another token, and another record
                Optional<String> now = target.tokenOtherThan(token);
                if (now.isEmpty()) continue;
                token = now;
                out.println("The nodes have a new token; what they lack is fed.");
                out.flush();
                NodeApi anew = target.api();
                keeping = new FolderWatch(folders, anew, reading, record(anew, out), withdrawAll, out);
            }
        }
    }

    /** Which chain it is only a node can say, so this waits for one. */
    private static FedFiles record(NodeApi api, PrintWriter out) throws InterruptedException {
        for (boolean told = false; ; told = true) {
            Optional<FedFiles> record = FedFiles.of(api, FedFiles.SOON);
            if (record.isPresent()) return record.get();
            if (!told) {
                out.println("No node answers yet; waiting for one.");
                out.flush();
            }
            Thread.sleep(FolderWatch.RETRY.toMillis());
        }
    }

    /**
     * Prints how much is still to be learned. Stored documents are not known yet: the nodes read them and agree on
     * their claims.
     */
    private static void tellWhen(NodeApi api, PrintWriter out) {
        JsonNode learning = api.get("/darm/status", Duration.ofSeconds(30)).path("learning");
        int documents = learning.path("documents").asInt();
        int claims = learning.path("claims").asInt();
        if (documents + claims == 0) {
            out.println("Nothing is left to learn.");
            return;
        }
        JsonNode left = learning.path("secondsLeft");
        out.printf(
                "The nodes are learning it now: %s%s. `./darm status` shows how far they are; --wait waits for it.%n",
                Learning.what(documents, claims), left.isNumber() ? " (" + Learning.about(left.asLong()) + ")" : "");
    }
}
