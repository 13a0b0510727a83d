package dev.darm.cli;

import picocli.CommandLine.Command;

/** The commands that take long-term memory out of a fleet and into another, and show what never got there. */
@Command(
        name = "memory",
        mixinStandardHelpOptions = true,
        description =
                "Writes long-term memory to a file of JSON lines with its provenance, feeds such a file to a fleet, and lists what never became memory.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {MemoryExportCommand.class, MemoryImportCommand.class, MemoryArchiveCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm memory export memory.jsonl",
            "  ./darm memory import memory.jsonl --deployment cluster-configs/home-lab"
        })
final class MemoryCommand {}
