package dev.darm.gateway.port;

import dev.darm.gateway.port.GatewayPort.FleetView;
import dev.darm.gateway.port.GatewayPort.NodeView;
import dev.darm.gateway.port.VitalsKeeper.Moment;
import dev.darm.world.Power;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The fleet as people see it. */
final class FleetViews {

    private FleetViews() {}

    /**
     * @param earlier the moments before the start of {@code self}; they lengthen the curves of the nodes that it has heard of since, and count for no energy
     * @param self the node that remembers this
     */
    static FleetView of(VitalsKeeper.History history, Map<String, List<Moment>> earlier, String self, int last) {
        List<NodeView> nodes = new ArrayList<>();
        history.nodes().forEach((name, since) -> {
            List<Moment> moments = new ArrayList<>(earlier.getOrDefault(name, List.of()));
            moments.removeIf(one -> !one.at().isBefore(since.getFirst().at()));
            moments.addAll(since);
            nodes.add(view(
                    name,
                    moments.subList(Math.max(0, moments.size() - last), moments.size()),
                    history.power().getOrDefault(name, Power.UNKNOWN)));
        });
        return new FleetView(nodes, EnergyView.of(history, self));
    }

    private static NodeView view(String name, List<Moment> moments, Power power) {
        Vitals last = moments.getLast().vitals();
        return new NodeView(
                name,
                last.version(),
                last.freeDiskBytes(),
                last.height(),
                moments.stream().map(moment -> moment.at().getEpochSecond()).toList(),
                moments.stream()
                        .map(moment -> Math.round(moment.vitals().processor() * 1e4) / 1e4)
                        .toList(),
                moments.stream().map(moment -> moment.vitals().memoryBytes()).toList(),
                moments.stream().map(moment -> moment.vitals().claims()).toList(),
                moments.stream()
                        .map(moment -> moment.vitals().uplinkMicros() / 1e3)
                        .toList(),
                PowerView.of(power),
                curve(moments, Moment::watts),
                curve(moments, Moment::charge),
                curve(moments, Moment::sunWatts),
                curve(moments, Moment::celsius));
    }

    /** A value a moment, null where it was not known; null for all when it never was. */
    private static @Nullable List<@Nullable Double> curve(
            List<Moment> moments, Function<Moment, @Nullable Double> figure) {
        List<@Nullable Double> curve = new ArrayList<>();
        for (Moment moment : moments) curve.add(PowerView.rounded(figure.apply(moment)));
        return curve.stream().allMatch(Objects::isNull) ? null : curve;
    }
}
