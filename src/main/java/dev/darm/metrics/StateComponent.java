package dev.darm.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** A component of the state Σ of a node (DARM-ANN 3.0 §4, and more in 6.0), with the meters that tell its size. The papers name a Φ too, and define it nowhere. */
public enum StateComponent {
    AGENTS("A", Meter.TEAM_AGENTS),
    WORKING_MEMORY("M_WM", Meter.MODEL_CALLS),
    EPISODIC_BUFFERS("M_EB", Meter.TRACES),
    SHORT_TERM("M_STM", Meter.STM_CLAIMS),
    LONG_TERM("M_LTM", Meter.LTM_CLAIMS),
    CACHE("M_RRC", Meter.RRC_ENTRIES, Meter.RRC_QUESTIONS),
    BRANCHES("M_branch", Meter.BRANCHES),
    CHAIN("M_global", Meter.HEIGHT),
    STORES("DS", Meter.DOCUMENTS, Meter.SENTENCE_VECTORS_DUE),
    PARAMETERS("theta", Meter.ROUTER_OUTCOMES),
    HARDWARE("H", Meter.POWER_IN_REACH, Meter.MACHINE_DRAW, Meter.BATTERY_CHARGE),
    POLICY("pi", Meter.REWARD_EARNED, Meter.REWARD_LOST),
    MARKOV_GRAPH("G_M", Meter.POLICY_STATES),
    KNOWLEDGE_GRAPH("G_K", Meter.KNOWLEDGE_CLAIMS),
    UNCERTAINTY("U", Meter.JUDGED_ANSWERS, Meter.CALIBRATION_ERROR);

    private final String symbol;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Meter> meters;

    StateComponent(String symbol, Meter... meters) {
        this.symbol = symbol;
        this.meters = List.of(meters);
    }

    /**
     * All components by their symbols, in the order of the papers, each with its meters by their names in Prometheus.
     *
     * @param values gives the value of a meter, or nothing where it is not known
     */
    public static Map<String, SortedMap<String, Long>> all(Function<Meter, Optional<Long>> values) {
        Map<String, SortedMap<String, Long>> state = new LinkedHashMap<>();
        for (StateComponent component : values()) {
            SortedMap<String, Long> known = new TreeMap<>();
            for (Meter meter : component.meters) values.apply(meter).ifPresent(value -> known.put(meter.id(), value));
            state.put(component.symbol, known);
        }
        return state;
    }
}
