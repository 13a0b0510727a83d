package dev.darm.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the values of one section within stated bounds. A value outside, or of another type, is refused with its file,
 * line, full key, what was expected and what was found.
 *
 * @param config the section
 * @param prefix its key, such as {@code darm.node}
 */
public record Checked(Config config, String prefix) {

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** The section {@code darm.<name>}. */
    public static Checked section(Config darm, String name) {
        return new Checked(darm.getConfig(name), "darm." + name);
    }

    /** JSON as a configuration, which can then name no file and no variable; errors speak of it as {@code origin}. */
    public static Config ofJson(String json, String origin) {
        return ConfigFactory.parseString(
                json, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON).setOriginDescription(origin));
    }

    /** The section {@code path} of this one. */
    public Checked section(String path) {
        return new Checked(config.getConfig(path), prefix + "." + path);
    }

    /** The sections of the list {@code path}, each with {@code usual} for what it leaves out, and with no key that neither that nor {@code needed} has. */
    public List<Checked> sections(String path, Config usual, String... needed) {
        List<? extends Config> all = typed(path, "a list of sections { … }", () -> config.getConfigList(path));
        return IntStream.range(0, all.size())
                .mapToObj(at ->
                        new Checked(all.get(at), "%s.%s[%d]".formatted(prefix, path, at)).completed(usual, needed))
                .toList();
    }

    /** The same for this section itself. */
    public Checked completed(Config usual, String... needed) {
        TreeSet<String> known = new TreeSet<>(usual.root().keySet());
        known.addAll(List.of(needed));
        for (String key : new TreeSet<>(config.root().keySet()))
            if (!known.contains(key))
                throw new ConfigException.BadValue(
                        Objects.requireNonNull(config.root().get(key)).origin(),
                        prefix + "." + key,
                        "no such key; expected " + String.join(", ", known));
        for (String key : needed)
            if (!config.hasPath(key))
                throw new ConfigException.BadValue(config.origin(), prefix, "the key " + key + " is missing");
        return new Checked(config.withFallback(usual), prefix);
    }

    public List<String> texts(String path) {
        return typed(path, "a list of texts", () -> config.getStringList(path));
    }

    public int integer(String path, int least, int most) {
        return (int) whole(path, least, most);
    }

    public long whole(String path, long least, long most) {
        String expected = most == Long.MAX_VALUE
                ? "a whole number from " + least
                : "a whole number from " + least + " to " + most;
        long value = typed(path, expected, () -> config.getLong(path));
        if (value < least || value > most) throw bad(path, expected);
        return value;
    }

    public double number(String path, double least, double most) {
        String expected = "a number from " + words(least) + " to " + words(most);
        double value = typed(path, expected, () -> config.getDouble(path));
        if (!(value >= least && value <= most)) throw bad(path, expected);
        return value;
    }

    /** A number from 0 to 1. */
    public double fraction(String path) {
        return number(path, 0, 1);
    }

    public int port(String path) {
        String expected = "a port from 1 to 65535";
        int value = typed(path, expected, () -> config.getInt(path));
        if (value < 1 || value > 65_535) throw bad(path, expected);
        return value;
    }

    public Duration duration(String path, Duration least, Duration most) {
        String expected = "a duration from " + words(least) + " to " + words(most);
        Duration value = typed(path, expected, () -> config.getDuration(path));
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) throw bad(path, expected);
        return value;
    }

    /** A size in bytes that fits in an int. */
    public int size(String path, int least, int most) {
        return (int) bytes(path, least, most);
    }

    /** A size in bytes. */
    public long bytes(String path, long least, long most) {
        String expected = "a size from " + least + " to " + most + " bytes";
        long value = typed(path, expected, () -> config.getBytes(path));
        if (value < least || value > most) throw bad(path, expected);
        return value;
    }

    public boolean flag(String path) {
        return typed(path, "on or off", () -> config.getBoolean(path));
    }

    /** A name that is safe in a path, an address and a role. */
    public String name(String path) {
        String expected = "1 to 63 of a-z, 0-9 and '-', with no '-' at either end";
        String value = typed(path, expected, () -> config.getString(path));
        if (!NAME.matcher(value).matches()) throw bad(path, expected);
        return value;
    }

    public String text(String path) {
        String value = typed(path, "a text", () -> config.getString(path));
        if (value.isBlank()) throw bad(path, "a text that is not blank");
        return value;
    }

    /** A time zone by its name, or that of the machine. */
    public ZoneId zone(String path) {
        String name = text(path).strip();
        try {
            return name.equals("machine") ? ZoneId.systemDefault() : ZoneId.of(name);
        } catch (DateTimeException e) {
            ConfigException clearer = bad(path, "machine, or the name of a time zone such as Europe/Berlin");
            clearer.addSuppressed(e);
            throw clearer;
        }
    }

    /** The address of a server, such as {@code http://127.0.0.1:11434}. */
    public URI url(String path) {
        return url(path, text(path));
    }

    /** The address {@code written}, which stands at {@code path}. */
    public URI url(String path, String written) {
        String expected = "an address such as http://127.0.0.1:11434";
        try {
            URI url = new URI(written.strip());
            boolean http = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (http && url.getHost() != null) return url;
        } catch (URISyntaxException e) {
            ConfigException clearer = bad(path, expected);
            clearer.addSuppressed(e);
            throw clearer;
        }
        throw bad(path, expected);
    }

    /** One of an enum's constants, written in lower case with '-'. */
    public <E extends Enum<E>> E choice(String path, Class<E> type) {
        return constant(path, config.getString(path), type);
    }

    /** The constant of {@code word}, which stands at {@code path}. */
    public <E extends Enum<E>> E constant(String path, String word, Class<E> type) {
        for (E constant : type.getEnumConstants()) {
            if (word(constant).equals(word)) return constant;
        }
        throw bad(
                path, Arrays.stream(type.getEnumConstants()).map(Checked::word).collect(Collectors.joining(" or ")));
    }

    /** The refusal of the value at {@code path}. */
    public ConfigException bad(String path, String expected) {
        return bad(path, expected, config.getValue(path).render(ConfigRenderOptions.concise()));
    }

    /** The refusal of {@code found}, which {@code path} is a part of. */
    public ConfigException bad(String path, String expected, Object found) {
        return new ConfigException.BadValue(
                config.getValue(path).origin(), prefix + "." + path, "expected " + expected + ", found " + found);
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private <T> T typed(String path, String expected, Supplier<T> read) {
        try {
            return read.get();
        } catch (ConfigException.WrongType | ConfigException.BadValue e) {
            ConfigException clearer = bad(path, expected);
            clearer.addSuppressed(e);
            throw clearer;
        }
    }

    private static String words(double bound) {
        return bound == Math.rint(bound) ? String.valueOf((long) bound) : String.valueOf(bound);
    }

    private static String words(Duration value) {
        return value.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
