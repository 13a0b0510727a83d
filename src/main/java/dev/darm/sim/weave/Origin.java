package dev.darm.sim.weave;

import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whose a class is, judged by the folder or jar that it is loaded from. */
enum Origin {
    /** In a folder of compiled classes, in the jar of another module of the build, or in a package that {@link #PACKAGES} names. */
    APPLICATION,
    TESTS,
    LIBRARY;

    /** The system property with further packages of the application, commas between them: for modules that come out of a repository. */
    static final String PACKAGES = "darm.sim.application";

    private static final List<String> NAMED = Stream.of(System.getProperty(PACKAGES, "").split(","))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .map(name -> name.replace('.', '/') + "/")
            .toList();

    private static final Pattern TEST_FOLDER = Pattern.compile(".*/(test-classes|test|test/[^/]+)/");

    /** Where Maven, sbt and Gradle leave the jar of a module. DARM's own hold Akka and other libraries too. */
    private static final Pattern MODULE =
            Pattern.compile(".*/(target|target/scala-[^/]+|build/libs)/(?!darm[-.])[^/]+\\.jar");

    private static final Pattern TEST_JAR = Pattern.compile(".*-(tests|test-fixtures)\\.jar");

    /** These stay libraries where a module's jar is packed with all that it needs. */
    private static final List<String> PACKED = List.of("akka/", "scala/", "com/typesafe/");

    private record Place(String path, Origin origin) {}

    /** Classes mostly come from the place that the last came from. */
    private static volatile Place last = new Place("", LIBRARY);

    static Origin of(Class<?> type) {
        return of(type.getName().replace('.', '/'), type.getProtectionDomain());
    }

    /** @param name the class's internal name, with strokes */
    static Origin of(String name, @Nullable ProtectionDomain domain) {
        String path = path(domain);
        Place place = last;
        if (!place.path().equals(path)) last = place = new Place(path, of(path));
        if (place.origin() == LIBRARY) return begins(name, NAMED) ? APPLICATION : LIBRARY;
        return path.endsWith(".jar") && begins(name, PACKED) ? LIBRARY : place.origin();
    }

    private static Origin of(String path) {
        // a jar has no / behind it
        if (path.endsWith("/")) return TEST_FOLDER.matcher(path).matches() ? TESTS : APPLICATION;
        if (!MODULE.matcher(path).matches()) return LIBRARY;
        return TEST_JAR.matcher(path).matches() ? TESTS : APPLICATION;
    }

    static boolean begins(String name, List<String> beginnings) {
        for (String beginning : beginnings) if (name.startsWith(beginning)) return true;
        return false;
    }

    private static String path(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().getPath();
    }
}
