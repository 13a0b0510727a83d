package dev.darm.cli.chain;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Target;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.chain.ChainFile;
import dev.darm.ledger.chain.ChainState;
import dev.darm.ledger.chain.ChainVerifier;
import dev.darm.node.DeploymentRules;
import dev.darm.node.ExitCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Copies blocks of a running node into a {@link ChainFile}, each verified on its way. */
final class ChainCopy {

    private final Genesis genesis;
    private final ChainVerifier verifier;

    ChainCopy(Genesis genesis) {
        this.genesis = genesis;
        this.verifier = new ChainVerifier(genesis, DeploymentRules.of(genesis));
    }

    ChainVerifier verifier() {
        return verifier;
    }

    /** A node to copy from, and the height of its chain. */
    record Source(BlockPages pages, long height) {}

    /** The highest node of {@code target} that has the block of height {@code from}; or any, where the highest chain ends just below it. */
    static Source source(Target target, long from) {
        StringBuilder why = new StringBuilder();
        List<BlockPages> nodes = target.addresses().stream()
                .map(address -> new BlockPages(address, target.api(address)))
                .toList();
        List<CompletableFuture<Optional<Long>>> heights = nodes.stream()
                .map(node -> CompletableFuture.supplyAsync(node::height, Thread::startVirtualThread))
                .toList();
        List<Source> there = new ArrayList<>();
        for (int at = 0; at < nodes.size(); at++) {
            BlockPages node = nodes.get(at);
            heights.get(at)
                    .join()
                    .ifPresentOrElse(
                            height -> there.add(new Source(node, height)),
                            () -> why.append("; ").append(node.address()).append(" does not answer"));
        }
        there.sort(Comparator.comparingLong(Source::height).reversed());
        if (!there.isEmpty() && there.getFirst().height == from - 1) return there.getFirst();
        for (Source one : there) {
            if (one.height >= from && one.pages.block(from).isPresent()) return one;
            why.append("; ")
                    .append(one.pages.address())
                    .append(
                            one.height < from
                                    ? " is at height " + one.height
                                    : " keeps no block " + from + ", or has stopped");
        }
        throw new Failure(
                ExitCode.UNAVAILABLE,
                "no node could give the blocks from height " + from
                        + " on. Is the deployment up (`./darm up`), and does an archive answer?" + why);
    }

    /**
     * Writes the blocks above {@code state} up to {@code last} to {@code file}, which appears when it is whole and durable.
     */
    ChainState write(Path file, ChainState state, long last, BlockPages from) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        ChainState now = state;
        try (FileChannel channel = FileChannel.open(
                        part,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
                ChainFile.Writer writer = new ChainFile.Writer(
                        new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16),
                        genesis,
                        state.height() + 1)) {
            while (now.height() < last) {
                CommittedBlock block = block(from, now.height() + 1);
                Optional<String> refusal = verifier.refusal(now, block);
                if (refusal.isPresent())
                    throw new Failure(
                            ExitCode.DATA,
                            "the block of height " + (now.height() + 1) + " that " + from.address()
                                    + " gave does not hold: " + refusal.get());
                writer.add(block);
                now = now.after(block);
            }
            writer.end();
            channel.force(true);
        } catch (IOException | Failure e) {
            Files.deleteIfExists(part);
            throw e;
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncFolder(file);
        return now;
    }

    private static CommittedBlock block(BlockPages from, long height) {
        return from.block(height)
                .orElseThrow(
                        () -> new Failure(ExitCode.UNAVAILABLE, from.address() + " gave no block of height " + height));
    }

    private static void syncFolder(Path file) throws IOException {
        Path folder = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file.toAbsolutePath());
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
