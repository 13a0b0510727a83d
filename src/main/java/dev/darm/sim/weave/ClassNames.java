package dev.darm.sim.weave;

/** Names of classes that are the same in every run. */
public final class ClassNames {

    private static final ClassValue<String> NAMES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            String name = type.getName();
            // a lambda's class is named after where it lies in memory
            int slash = name.indexOf('/');
            return slash < 0 ? name : name.substring(0, slash);
        }
    };

    private ClassNames() {}

    public static String of(Class<?> type) {
        // with one identity hash for all objects a ClassValue is a search
        return type.isHidden() || type.isArray() ? NAMES.get(type) : type.getName();
    }
}
