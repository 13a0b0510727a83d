package dev.darm.fabric.sensor;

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
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the sensors what real devices said: the dumps of Network UPS Tools ({@code *.dev}) and captures of VE.Direct ({@code *.dump}) below some folders. */
public final class PublicExamples {

    private static final Pattern VARIABLE = Pattern.compile("([\\w.-]+): ?(.*)");

    private PublicExamples() {}

    public static void main(String[] folders) throws IOException {
        List<Power> upses = new ArrayList<>();
        List<Power> frames = new ArrayList<>();
        int refused = 0;
        for (String folder : folders)
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.sorted().toList())
                    try {
                        if (file.toString().endsWith(".dev")) upses.add(ups(file));
                        if (file.toString().endsWith(".dump")) frames.addAll(frames(file));
                    } catch (IOException | AssertionError e) {
                        refused++;
                        System.out.println(file + ": " + e.getMessage());
                    }
            }
        print("dumps of UPSes", upses);
        print("frames of VE.Direct", frames);
        System.out.println(refused + " files were refused");
        System.exit(refused == 0 && upses.size() + frames.size() > 0 ? 0 : 1);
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
