package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.gateway.port.VitalsKeeper.Moment;
import dev.darm.world.Disk;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The actor that keeps the curves of the fleet on this node's disk, so that a start does not cost the last day: a file for today and one for yesterday, a line
 * for each moment of each node. It runs on the dispatcher for blocking work. A line that is torn, or a disk that fails, costs only curves.
 */
final class VitalsLog extends AbstractBehavior<VitalsLog.Command> {

    static final String FOLDER = "vitals";

    private static final Duration DAY = Duration.ofDays(1);
    private static final String UNKNOWN = "-";
    private static final int FIELDS = 10;

    sealed interface Command {}

    record Append(List<Line> lines) implements Command {}

    /** Answered with the moments of the last day that lie before this node's start, by node, the oldest first. */
    record Read(ActorRef<Map<String, List<Moment>>> replyTo) implements Command {}

    /** A moment of a node, of which only what has a curve is kept. */
    record Line(String node, Moment moment) {

        private String text() {
            Vitals vitals = moment.vitals();
            return Stream.<@Nullable Object>of(
                            moment.at().getEpochSecond(),
                            (float) vitals.processor(),
                            vitals.memoryBytes(),
                            vitals.claims(),
                            vitals.uplinkMicros(),
                            PowerView.rounded(moment.watts()),
                            PowerView.rounded(moment.charge()),
                            PowerView.rounded(moment.sunWatts()),
                            PowerView.rounded(moment.celsius()),
                            node)
                    .map(field -> Objects.toString(field, UNKNOWN))
                    .collect(Collectors.joining(" "));
        }

        /** None where {@code text} is torn. */
        private static Stream<Line> of(String text) {
            String[] field = text.split(" ", FIELDS);
            if (field.length < FIELDS) return Stream.empty();
            try {
                Vitals vitals = new Vitals(
                        "",
                        Double.parseDouble(field[1]),
                        Long.parseLong(field[2]),
                        0,
                        Integer.parseInt(field[3]),
                        0,
                        Long.parseLong(field[4]),
                        0);
                Instant at = Instant.ofEpochSecond(Long.parseLong(field[0]));
                return Stream.of(new Line(
                        field[9],
                        new Moment(
                                at, vitals, figure(field[5]), figure(field[6]), figure(field[7]), figure(field[8]))));
            } catch (NumberFormatException | DateTimeException e) {
                return Stream.empty();
            }
        }

        private static @Nullable Double figure(String field) {
            return field.equals(UNKNOWN) ? null : Double.valueOf(field);
        }
    }

    private final World world;
    private final Instant started;

    /** Read when it is first asked for. */
    private @Nullable List<Line> earlier;

    private boolean fails;

    /** @param started when the node began to keep moments in its heap */
    static Behavior<Command> create(Instant started) {
        return Behaviors.setup(context -> new VitalsLog(context, started));
    }

    private VitalsLog(ActorContext<Command> context, Instant started) {
        super(context);
        this.world = WorldExtension.of(context.getSystem());
        this.started = started;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        try {
            if (command instanceof Append(List<Line> lines)) append(lines);
            else if (earlier == null) earlier = read();
            fails = false;
        } catch (IOException e) {
            if (!fails)
                getContext().getLog().warn("the curves of the fleet are not kept over a start: {}", e.toString());
            fails = true;
        }
        if (command instanceof Read(ActorRef<Map<String, List<Moment>>> replyTo)) replyTo.tell(lastDay());
        return this;
    }

    private Map<String, List<Moment>> lastDay() {
        Map<String, List<Moment>> byNode = new TreeMap<>();
        if (earlier == null) return byNode;
        Instant from = world.now().minus(DAY);
        earlier.removeIf(line -> line.moment().at().isBefore(from));
        for (Line line : earlier)
            byNode.computeIfAbsent(line.node(), none -> new ArrayList<>()).add(line.moment());
        return byNode;
    }

    /** The names of the files of yesterday and today. */
    private List<String> days() {
        LocalDate today = LocalDate.ofInstant(world.now(), ZoneOffset.UTC);
        return List.of(today.minusDays(1).toString(), today.toString());
    }

    private void append(List<Line> lines) throws IOException {
        Disk disk = world.disk();
        List<String> days = days();
        disk.createFolders(FOLDER);
        List<String> there = disk.list(FOLDER);
        for (String name : there) if (name.compareTo(days.getFirst()) < 0) disk.delete(FOLDER + "/" + name);
        // the break comes first, so that a torn line spoils no other
        String text = lines.stream().map(line -> "\n" + line.text()).collect(Collectors.joining());
        try (Disk.DiskFile file = disk.open(FOLDER + "/" + days.getLast())) {
            file.write(file.size(), ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            file.sync();
        }
        if (there.contains(days.getLast())) return;
        disk.syncFolder(FOLDER);
        disk.syncFolder("");
    }

    private List<Line> read() throws IOException {
        List<Line> lines = new ArrayList<>();
        for (String day : days())
            if (world.disk().exists(FOLDER + "/" + day))
                new String(world.disk().read(FOLDER + "/" + day), StandardCharsets.UTF_8)
                        .lines()
                        .flatMap(Line::of)
                        .filter(line -> line.moment().at().getEpochSecond() < started.getEpochSecond())
                        .forEach(lines::add);
        // a clock may have been set back
        lines.sort(Comparator.comparing(line -> line.moment().at()));
        return lines;
    }
}
