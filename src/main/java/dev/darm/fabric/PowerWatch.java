package dev.darm.fabric;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.energy.ClearSky;
import dev.darm.fabric.sensor.Sensor;
import dev.darm.world.Power;
import dev.darm.world.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the sensors of this machine, one after the other and never two at once, and tells the {@link World} what they say together. A
 * sensor may block for as long as it likes: that costs the others their turn, and nobody else anything. With a forecast the actor itself
 * waits for the disk now and then.
 */
public final class PowerWatch extends AbstractBehavior<PowerWatch.Command> {

    /** The longest pause between two attempts with what fails, or is not there. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    public sealed interface Command {}

    /** A round begins. */
    private record Look() implements Command {}

    private record Found(List<Sensor> sensors) implements Command {}

    private record NotFound(String why) implements Command {}

    private record Measured(WatchedSensor sensor, Power power) implements Command {}

    private record Failed(WatchedSensor sensor, String why) implements Command {}

    private final World world;
    private final Supplier<List<Sensor>> open;
    private final Optional<KeptForecast> forecast;
    private final long mostRoundsOut;
    private final Executor dispatcher;
    private final ArrayDeque<WatchedSensor> turns = new ArrayDeque<>();

    private final TrustedCharge charge = new TrustedCharge();

    private List<WatchedSensor> sensors = List.of();

    /** The warnings that hold, and were logged. */
    private List<String> warned = List.of();

    /** Rounds until it is looked for sensors again, while there are none. */
    private long untilSearch;

    private boolean saidNone;

    /** The sensor that is being read, or what else goes on; empty when nothing does. */
    private String busyWith = "";

    private Instant busySince = Instant.MIN;
    private boolean saidBusy;

    /**
     * @param sensors finds and opens them, the most trusted first; it may block, and is asked again while it finds none
     * @param every so often a round begins
     * @param place the clear sky above the panels; without one there is no forecast
     */
    public static Behavior<Command> create(
            World world, Supplier<List<Sensor>> sensors, Duration every, Optional<ClearSky> place) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new PowerWatch(
                context, timers, world, sensors, every, place.map(clear -> new KeptForecast(clear, world)))));
    }

    private PowerWatch(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            World world,
            Supplier<List<Sensor>> open,
            Duration every,
            Optional<KeptForecast> forecast) {
        super(context);
        this.world = world;
        this.open = open;
        this.forecast = forecast;
        this.mostRoundsOut = LONGEST_PAUSE.dividedBy(every);
        this.dispatcher = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        context.getSelf().tell(new Look());
        timers.startTimerWithFixedDelay(new Look(), every);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::on)
                .onSignal(PostStop.class, stopped -> {
                    // also ends a reading that hangs
                    sensors.forEach(watched -> watched.sensor().close());
                    forecast.ifPresent(KeptForecast::keep);
                    world.measured(Power.UNKNOWN);
                    return this;
                })
                .build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Look() -> look();
            case Found(List<Sensor> found) -> {
                busyWith = "";
                sensors = found.stream()
                        .map(sensor -> new WatchedSensor(sensor, world))
                        .toList();
                if (found.isEmpty()) searchLater("none was found");
                else
                    getContext()
                            .getLog()
                            .info(
                                    "the electricity of this machine is told by {}",
                                    found.stream().map(Sensor::name).toList());
                turns.addAll(sensors);
                next();
            }
            case NotFound(String why) -> {
                busyWith = "";
                searchLater(why);
            }
            case Measured(WatchedSensor sensor, Power power) -> {
                sensor.said(power);
                next();
            }
            case Failed(WatchedSensor sensor, String why) -> {
                if (sensor.failed(why, mostRoundsOut))
                    getContext()
                            .getLog()
                            .warn("{} does not tell: {}", sensor.sensor().name(), why);
                next();
            }
        }
        return this;
    }

    private void look() {
        // also what has become too old is told
        tell();
        if (!busyWith.isEmpty()) {
            if (saidBusy || world.elapsed().isBefore(busySince.plus(PATIENCE))) return;
            saidBusy = true;
            getContext()
                    .getLog()
                    .warn("{} has not answered for a minute, and no other sensor is read meanwhile", busyWith);
        } else if (!sensors.isEmpty()) {
            sensors.stream().filter(WatchedSensor::takesPart).forEach(turns::add);
            next();
        } else if (untilSearch-- <= 0) {
            begin("the search for sensors", () -> new Found(open.get()), NotFound::new);
        }
    }

    private void searchLater(String why) {
        untilSearch = mostRoundsOut;
        if (!saidNone)
            getContext()
                    .getLog()
                    .info("no sensor tells the electricity of this machine (darm.fabric.sensors): {}", why);
        saidNone = true;
    }

    /** Reads the next sensor of this round. */
    private void next() {
        busyWith = "";
        tell();
        WatchedSensor sensor = turns.poll();
        if (sensor != null)
            begin(
                    sensor.sensor().name(),
                    () -> new Measured(sensor, sensor.sensor().measure()),
                    why -> new Failed(sensor, why));
    }

    /** The work of a device, which may fail. */
    @FunctionalInterface
    private interface Reading {
        Command read() throws IOException;
    }

    private void begin(String what, Reading reading, Function<String, Command> failed) {
        busyWith = what;
        busySince = world.elapsed();
        ActorRef<Command> self = getContext().getSelf();
        dispatcher.execute(() -> {
            Command result;
            try {
                result = reading.read();
            } catch (IOException e) {
                result = failed.apply(String.valueOf(e.getMessage()));
            } catch (RuntimeException | LinkageError e) {
                // whatever a device says, or a library that does not fit this machine, must not end the watch
                result = failed.apply(e.toString());
            }
            self.tell(result);
        });
    }

    private void tell() {
        List<Power> each = sensors.stream().map(WatchedSensor::power).toList();
        Power measured = each.stream().reduce(Power.UNKNOWN, Power::or);
        Power trusted = charge.of(measured, world.elapsed());
        // without a load a forecast learns nothing of the battery, which it must not from a charge that is in doubt
        Optional<Power.Gauge> load =
                batteryLoad(each, measured).filter(any -> trusted.charge().equals(measured.charge()));
        Power power = forecast.map(sun -> sun.with(trusted, load)).orElse(trusted);
        for (String warning : power.warnings())
            if (!warned.contains(warning)) getContext().getLog().warn("{}", warning);
        warned = power.warnings();
        world.measured(power.warnings(
                sensors.stream().flatMap(sensor -> sensor.trouble().stream()).toList()));
    }

    /**
     * The watts of all that hangs on the battery, as the sensor of its charge tells them; those of this machine alone may be a small part. They stand in only
     * where a time that is left is told without any.
     */
    static Optional<Power.Gauge> batteryLoad(List<Power> each, Power all) {
        return each.stream()
                .filter(one -> one.charge().isPresent())
                .findFirst()
                .flatMap(Power::watts)
                .or(() -> all.watts().filter(any -> all.secondsLeft().isPresent()));
    }
}
