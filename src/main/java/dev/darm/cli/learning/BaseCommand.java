package dev.darm.cli.learning;

import dev.darm.cli.deployment.Failure;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.Plural;
import dev.darm.learning.file.LlamaFile;
import dev.darm.learning.train.Pretraining;
import dev.darm.neural.Llama;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command that trains a base of one's own. It needs no node. */
@Command(
        name = "base",
        mixinStandardHelpOptions = true,
        description =
                "Trains a small model from nothing on text files, on this machine, as a base for `./darm adapter train --base`. The same texts and options give the same file.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm adapter base german.gguf buecher/*.txt")
final class BaseCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "The GGUF file to make. Its name without the ending is that of the base.")
    Path file = Path.of("");

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TEXT", description = "Files of plain text.")
    List<Path> texts = new ArrayList<>();

    @Option(names = "--steps", paramLabel = "N", description = "Of twelve sentences each (default: 3000).")
    int steps = 3_000;

    @Option(names = "--width", paramLabel = "N", description = "Of a token, a multiple of 16 (default: 64).")
    int width = Llama.Shape.TINY.width();

    @Option(names = "--blocks", paramLabel = "N", description = "Of attention and perceptron (default: 2).")
    int blocks = Llama.Shape.TINY.blocks();

    @Option(names = "--seed", paramLabel = "N", description = "Default: 1.")
    long seed = 1;

    @Override
    public Integer call() {
        if (steps < 1 || width < 16 || width % 16 != 0 || width > 1024 || blocks < 1)
            throw new Failure(
                    ExitCode.USAGE,
                    "expected a step and a block at least, and a width that is a multiple of 16 up to 1024");
        Llama.Shape shape = new Llama.Shape(width, blocks, width / 16, width / 4 * 9, Llama.Shape.TINY.context());
        List<String> sentences = new ArrayList<>();
        for (Path text : texts)
            sentences.addAll(Pretraining.sentences(FileTransfer.reading(text, () -> Files.readString(text))));
        PrintWriter errors = new PrintWriter(spec.commandLine().getErr(), true);
        byte[] made = FileTransfer.reading(file, () -> {
            LlamaFile.requireSmall(shape);
            if (Files.exists(file) || !Files.isWritable(file.toAbsolutePath().getParent()))
                throw new IllegalArgumentException(
                        "expected a file that is not there yet, in a folder that can be written");
            errors.printf(
                    Locale.ROOT, "%,.0f parameters, %s%n", shape.parameters(), Plural.of(sentences.size(), "sentence"));
            Llama model = Pretraining.of(
                    shape,
                    sentences,
                    steps,
                    seed,
                    (step, loss) ->
                            errors.printf(Locale.ROOT, "  step %d of %d: %.3f nats a byte%n", step, steps, loss));
            byte[] bytes = LlamaFile.write(model, file.getFileName().toString().replaceFirst("\\.gguf$", ""));
            Files.write(file, bytes);
            return bytes;
        });
        new PrintWriter(spec.commandLine().getOut(), true).println(Hash.of(made).hex() + "  " + file);
        return ExitCode.OK.code();
    }
}
