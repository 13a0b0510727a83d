package dev.darm.sim.engine;

import java.util.Locale;
import java.util.TimeZone;

/** The JVM's default zone and locales. A program may set them, and the next run must find them as they were. */
record JvmDefaults(TimeZone zone, Locale locale, Locale display, Locale format) {

    static JvmDefaults now() {
        return new JvmDefaults(
                TimeZone.getDefault(),
                Locale.getDefault(),
                Locale.getDefault(Locale.Category.DISPLAY),
                Locale.getDefault(Locale.Category.FORMAT));
    }

    void restore() {
        if (equals(now())) return;
        TimeZone.setDefault(zone);
        Locale.setDefault(locale);
        Locale.setDefault(Locale.Category.DISPLAY, display);
        Locale.setDefault(Locale.Category.FORMAT, format);
    }
}
