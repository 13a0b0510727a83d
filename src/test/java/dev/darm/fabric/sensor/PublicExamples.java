package dev.darm.fabric.sensor;

import dev.darm.energy.HourlyWeather;
import dev.darm.energy.UnusableWeather;
import dev.darm.world.Power;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snmp4j.smi.OID;

/**
 * Gives the readers what real devices and services said, as it lies below some folders: dumps of Network UPS Tools ({@code *.dev}), captures of VE.Direct
 * ({@code *.dump}), walks of switches ({@code *.snmprec}), registers of SunSpec devices as mbpoll prints them ({@code *.txt}), and weather ({@code *.epw},
 * {@code *.csv}).
 */
public final class PublicExamples {

    private static final Pattern VARIABLE = Pattern.compile("([\\w.-]+): ?(.*)");

    private static final Pattern REGISTER = Pattern.compile("\\[(\\d+)]:\\s*0x(\\p{XDigit}{4})");
    private static final int MARK = 0x5375;

    private PublicExamples() {}

    public static void main(String[] folders) throws IOException {
        List<Power> upses = new ArrayList<>();
        List<Power> frames = new ArrayList<>();
        List<Power> ports = new ArrayList<>();
        List<Power> inverters = new ArrayList<>();
        int years = 0;
        int refused = 0;
        for (String folder : folders)
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.sorted().toList())
                    try {
                        if (file.toString().endsWith(".dev")) upses.add(ups(file));
                        if (file.toString().endsWith(".dump")) frames.addAll(frames(file));
                        if (file.toString().endsWith(".snmprec")) ports.addAll(ports(file));
                        if (file.toString().endsWith(".txt")) inverters.add(sunSpec(file));
                        if (file.toString().matches(".*\\.(epw|csv)")) years += weather(file);
                    } catch (IOException | UnusableWeather | AssertionError e) {
                        refused++;
                        System.out.println(file + ": " + e.getMessage());
                    }
            }
        print("dumps of UPSes", upses);
        print("frames of VE.Direct", frames);
        print("ports of switches", ports);
        print("SunSpec devices", inverters);
        System.out.println(years + " years of weather");
        System.out.println(refused + " files were refused");
        System.exit(refused == 0 && upses.size() + frames.size() + ports.size() + inverters.size() + years > 0 ? 0 : 1);
    }

    /** As a server would list the variables of the dump. */
    private static Power ups(Path dump) throws IOException {
        StringBuilder list = new StringBuilder("BEGIN LIST VAR ups\n");
        for (String line : Files.readAllLines(dump, StandardCharsets.ISO_8859_1)) {
            Matcher variable = VARIABLE.matcher(line);
            if (variable.matches())
                list.append("VAR ups %s \"%s\"\n"
                        .formatted(variable.group(1), variable.group(2).replaceAll("[\\\\\"]", "\\\\$0")));
        }
        byte[] said = (list + "END LIST VAR ups\n").getBytes(StandardCharsets.ISO_8859_1);
        Power power = NutSensor.of(URI.create("nut://ups.example/ups"), () -> Instant.EPOCH)
                .measure(new NutClient(new ByteArrayInputStream(said), OutputStream.nullOutputStream(), () -> {}));
        DeviceFormats.check(power, 1_000_000);
        return power;
    }

    private static List<Power> frames(Path capture) throws IOException {
        List<Power> all = new ArrayList<>();
        VeDirectFrames frames = new VeDirectFrames();
        for (byte next : Files.readAllBytes(capture)) {
            Map<String, String> fields = frames.take(next).orElse(Map.of());
            if (!fields.isEmpty()) all.add(new VictronFields("device", fields).power(Instant.EPOCH));
        }
        all.forEach(power -> DeviceFormats.check(power, 100_000));
        return all;
    }

    /** Each port that gives power; one whose watts the switch does not tell is unknown. */
    private static List<Power> ports(Path walk) throws IOException {
        Map<String, String> types = Map.of("2", "i", "66", "g", "67", "t");
        MadeUpSwitch device = MadeUpSwitch.listed(Files.readAllLines(walk, StandardCharsets.ISO_8859_1).stream()
                .map(line -> line.split("\\|", 3))
                .filter(object -> object.length == 3)
                .map(object -> object[0] + " " + types.getOrDefault(object[1], "s") + " " + object[2])
                .collect(Collectors.joining("\n")));
        List<Power> all = new ArrayList<>();
        for (OID row : device.column(new OID(MadeUpSwitch.ADMIN.replaceFirst("\\.$", "")))
                .keySet())
            try {
                all.add(new PoeSensor("switch", row.toString(), () -> device, () -> Instant.EPOCH).measure());
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains("does not tell the watts")) throw e;
                all.add(Power.UNKNOWN);
            }
        return all;
    }

    /** A dump may begin at any address; one without a model that is read is unknown. */
    private static Power sunSpec(Path dump) throws IOException {
        TreeMap<Integer, Integer> registers = new TreeMap<>();
        REGISTER.matcher(Files.readString(dump, StandardCharsets.ISO_8859_1))
                .results()
                .forEach(one -> registers.put(Integer.parseInt(one.group(1)), Integer.parseInt(one.group(2), 16)));
        if (registers.isEmpty() || registers.firstEntry().getValue() != MARK)
            throw new IOException("no dump of SunSpec registers");
        int shift = registers.firstKey() - 40_000;
        try {
            Power power = SunSpecSensor.of(URI.create("modbus://inverter?unit=1"), () -> Instant.EPOCH)
                    .measure((address, count) -> Optional.of(
                                    registers.subMap(address + shift, address + shift + count).values().stream()
                                            .mapToInt(Integer::intValue)
                                            .toArray())
                            .filter(read -> read.length == count));
            DeviceFormats.check(power, 10_000_000);

            return power;
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("none of the models")) throw e;
            return Power.UNKNOWN;
        }
    }

    /** The years that the file holds. */
    private static int weather(Path file) throws IOException {
        HourlyWeather weather = HourlyWeather.read(
                file.getFileName().toString(), Files.readAllLines(file, StandardCharsets.ISO_8859_1));
        double light = 0;
        for (int hour = 0; hour < 8_760; hour++)
            light += weather.at(Instant.EPOCH.plusSeconds(3_600L * hour)).global();
        System.out.printf("%s: %.0f kWh/m² a year %s%n", file.getFileName(), light / 1_000, weather.remarks());
        return weather.years();
    }

    private static void print(String what, List<Power> all) {
        System.out.printf(
                "%d %s: %d tell a charge, %d watts, %d the time that is left, %d the sun%n",
                all.size(),
                what,
                count(all, power -> power.charge().isPresent()),
                count(all, power -> power.watts().isPresent()),
                count(all, power -> power.secondsLeft().isPresent()),
                count(all, power -> power.sunWatts().isPresent()));
    }

    private static long count(List<Power> all, Predicate<Power> which) {
        return all.stream().filter(which).count();
    }
}
