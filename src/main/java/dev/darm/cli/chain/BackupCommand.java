package dev.darm.cli.chain;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Target;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.chain.ChainFile;
import dev.darm.ledger.chain.ChainState;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Keeps a copy of the chain in a folder, and adds to it what is new. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Copies the chain of running nodes into FOLDER, with its genesis. Run again, it verifies what is there and"
                    + " adds the blocks that are new. Blocks never change, so the copy is consistent though the nodes go"
                    + " on meanwhile.",
            "It holds no keys, no log of votes and no texts of claims. Ends with 69 when no node gives the blocks, 74"
                    + " when one does not hold or the folder is damaged."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm chain backup /mnt/backup/home",
            "  ./darm chain backup copy --node 10.0.0.7:8551 --genesis genesis.json"
        })
final class BackupCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "FOLDER", description = "Where the copy is, or is to be made.")
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Option(names = "--genesis", paramLabel = "FILE", description = "The chain's genesis (default: the deployment's).")
    @Nullable
    Path genesis;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        Genesis known = LightCommand.genesis(genesis, target);
        BackupFolder.prepare(folder, known);
        ChainCopy copy = new ChainCopy(known);
        ChainState there =
                BackupFolder.read(BackupFolder.files(folder), known, Optional.of(copy.verifier()), block -> {});
        try {
            return add(copy, there);
        } catch (IOException e) {
            throw BackupFolder.unwritable(folder, e);
        } catch (Failure e) {
            if (there.height() == 0) throw e;
            throw new Failure(
                    e.exitCode(),
                    e.getMessage()
                            + ". If the nodes were put back from a copy that is older than this backup, begin a new folder");
        }
    }

    private int add(ChainCopy copy, ChainState there) throws IOException {
        long first = there.height() + 1;
        ChainCopy.Source source = ChainCopy.source(target, first);
        BlockPages from = source.pages();
        long last = source.height();
        PrintWriter out = spec.commandLine().getOut();
        if (last < first) {
            out.printf(
                    "Nothing new: %s holds height %d, %s.%n",
                    folder, there.height(), there.tip().hash());
            return ExitCode.OK.code();
        }
        ChainState end = copy.write(folder.resolve(ChainFile.name(first, last)), there, last, from);
        out.printf(
                "Added heights %d to %d from %s: %s holds height %d, %s.%n",
                first, last, from.address(), folder, end.height(), end.tip().hash());
        if (first == 1)
            out.println(
                    "This is the chain alone, without documents and texts. \"A copy of everything\" in docs/operations.md says how to keep those.");
        return ExitCode.OK.code();
    }
}
