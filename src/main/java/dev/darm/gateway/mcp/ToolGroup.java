package dev.darm.gateway.mcp;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The tools that belong together. A model reads the description of each tool that it is offered, with every request, so a program may ask for some only. */
public enum ToolGroup {
    /** All that an agent needs to share a memory. */
    MEMORY("recall", "ask", "remember", "forget", "history", "conflicts"),
    /** Those of the reference memory server. */
    GRAPH(
            "create_entities",
            "create_relations",
            "add_observations",
            "delete_entities",
            "delete_observations",
            "delete_relations",
            "read_graph",
            "search_nodes",
            "open_nodes"),
    AUDIT("explain", "export", "import"),
    TEAMS("team", "models"),
    /** For an agent that has the right of that name. */
    MANAGE("manage");

    /** Offered to who names none: enough to share a memory, and to come from the reference server. */
    public static final Set<ToolGroup> USUAL = Set.of(MEMORY, GRAPH);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> tools;

    ToolGroup(String... tools) {
        this.tools = List.of(tools);
    }

    boolean has(String tool) {
        return tools.contains(tool);
    }

    /**
     * The groups that {@code names} lists, such as {@code memory,graph}.
     *
     * @throws IllegalArgumentException when one is no group; its message names those that there are
     */
    public static Set<ToolGroup> of(String names) {
        Set<ToolGroup> groups = EnumSet.noneOf(ToolGroup.class);
        for (String name : names.split(",", -1))
            groups.add(Stream.of(values())
                    .filter(group -> group.toString().equals(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + name + "' is no group of tools; expected one or more of " + List.of(values()))));
        return groups;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
