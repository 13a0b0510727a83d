package dev.darm.sim.weave;

import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Whose a class is, judged by the folder or jar that it is loaded from. */
enum Origin {
    /** In a folder of compiled classes, in the jar of another module of the build, or in a package that {@link #PACKAGES} names. */
    APPLICATION,
    TESTS,
    LIBRARY;

    /** The system property with further packages of the application, commas between them: for modules that come out of a repository. */
    static final String PACKAGES = "darm.sim.application";

    /** Quartz has one register of schedulers a process, Commons Pool one timer and RxJava one set of pools, so each node needs static fields of its own there too. */
    private static final List<String> NAMED = Stream.of(
                    ("org.quartz,org.apache.commons.pool2,io.reactivex.rxjava3.schedulers,io.reactivex.rxjava3.internal.schedulers,"
                                    + System.getProperty(PACKAGES, ""))
                            .split(","))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .map(name -> name.replace('.', '/') + "/")
            .toList();

    private static final Pattern TEST_FOLDER = Pattern.compile(".*/(test-classes|test|test/[^/]+)/");

    /** Where Maven, sbt and Gradle leave the jar of a module. DARM's own are none. */
    private static final Pattern MODULE =
            Pattern.compile(".*/(target|target/scala-[^/]+|build/libs)/(?!darm[-.])[^/]+\\.jar");

    private static final Pattern TEST_JAR = Pattern.compile(".*-(tests|test-fixtures)\\.jar");

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** May stand between the code that calls and the JDK. */
    private static final List<String> BETWEEN = List.of("dev.darm.sim.weave.", "java.", "scala.");

    /** By the path of each folder and jar. */
    private static final Map<String, Origin> PLACES = new ConcurrentHashMap<>();

    /** The class whose call was redirected into this package. */
    static Optional<Class<?>> caller() {
        return STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !begins(type.getName(), BETWEEN))
                .findFirst());
    }

    static Origin of(Class<?> type) {
        return of(type.getName().replace('.', '/'), type.getProtectionDomain());
    }

    /** @param name the class's internal name, with strokes */
    static Origin of(String name, @Nullable ProtectionDomain domain) {
        return of(name, path(domain));
    }

    /** The same for a class that need not be loaded, by the address of its {@code file}. */
    static Origin ofFile(String name, URL file) {
        String path = file.getPath();
        if (path.contains("!/")) return of(name, path.substring(path.indexOf(':') + 1, path.indexOf("!/")));
        int end = path.length();
        for (int level = name.split("/").length; level > 0; level--) end = path.lastIndexOf('/', end - 1);
        return of(name, path.substring(0, end + 1));
    }

    private static Origin of(String name, String path) {
        Origin place = PLACES.get(path);
        if (place == null) PLACES.put(path, place = of(path));
        return place == LIBRARY && begins(name, NAMED) ? APPLICATION : place;
    }

    private static Origin of(String path) {
        // a jar has no / behind it
        if (path.endsWith("/")) return TEST_FOLDER.matcher(path).matches() ? TESTS : APPLICATION;
        if (!MODULE.matcher(path).matches() || isPacked(path)) return LIBRARY;
        return TEST_JAR.matcher(path).matches() ? TESTS : APPLICATION;
    }

    /** Whether a jar holds its libraries too, from which the application cannot be told by its place. */
    private static boolean isPacked(String path) {
        try (ZipFile jar = new ZipFile(URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8))) {
            return jar.getEntry("akka/actor/ActorSystem.class") != null;
        } catch (IOException | IllegalArgumentException e) {
            // no file, such as a jar within another
            return true;
        }
    }

    static boolean begins(String name, List<String> beginnings) {
        for (String beginning : beginnings) if (name.startsWith(beginning)) return true;
        return false;
    }

    /** The path in the address of the folder or jar; empty where there is none. */
    static String path(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().getPath();
    }
}
