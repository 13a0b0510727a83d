package dev.darm.cli.energy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Numbers with their units on the command line: {@code 140W}, {@code 8.4kWh}, {@code 48h}. */
final class Quantity {

    private static final Pattern FORM =
            Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(k?)(Wh?|Ah|V)?", Pattern.CASE_INSENSITIVE);

    private static final Pattern TIMES = Pattern.compile("^([1-9]\\d{0,3}) ?[xX] ?");

    private Quantity() {}

    /** Watts, from 0.01 W to 10 MW. */
    static final class Watts implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return number(text, "W", "140W or 0.14kW");
        }
    }

    /** Watt hours, from 0.01 Wh to 10 MWh. */
    static final class WattHours implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return number(text, "Wh", "8400Wh or 8.4kWh");
        }
    }

    /** Volts. */
    static final class Volts implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return number(text, "V", "12 or 24V");
        }
    }

    /** A duration such as {@code 48h}, from a microsecond to a year. */
    static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            String expected = "expected a time with its unit, such as 48h, 2d or 500ms, found '" + text + "'";
            if (text.matches("[\\d.\\s]*")) throw new TypeConversionException(expected);
            try {
                Duration time = ConfigFactory.parseMap(Map.of("time", text)).getDuration("time");
                if (time.compareTo(Duration.ofNanos(1_000)) < 0 || time.compareTo(Duration.ofDays(366)) > 0)
                    throw new TypeConversionException(expected);
                return time;
            } catch (ConfigException e) {
                TypeConversionException clearer = new TypeConversionException(expected);
                clearer.addSuppressed(e);
                throw clearer;
            }
        }
    }

    static boolean is(String text) {
        return FORM.matcher(text.strip()).matches();
    }

    /** The {@code 430W} of {@code 2x430W}. */
    static String each(String text) {
        return TIMES.matcher(text.strip()).replaceFirst("");
    }

    /** The 2 of {@code 2x430W}; 1 where it names no count. */
    static int count(String text) {
        Matcher times = TIMES.matcher(text.strip());
        return times.find() ? Integer.parseInt(times.group(1)) : 1;
    }

    static double number(String text, String unit, String examples) {
        Matcher form = FORM.matcher(text.strip());
        if (form.matches() && (form.group(3) == null || form.group(3).equalsIgnoreCase(unit))) {
            double value = Double.parseDouble(form.group(1)) * (form.group(2).isEmpty() ? 1 : 1_000);
            if (value >= 0.01 && value <= 1e7) return value;
        }
        throw new TypeConversionException(
                "expected a number of " + unit + " such as " + examples + ", found '" + text + "'");
    }
}
