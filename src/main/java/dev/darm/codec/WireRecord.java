package dev.darm.codec;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record on the wire, for one Kryo. Its parts must be there and of the kinds that it declares, also within lists, sets, maps and optionals.
 *
 * <p>The bytes are those of Kryo's {@code RecordSerializer}: the parts by their names, each behind its class unless that is final. That one looks up the
 * serializer of every part for every message, and shows no part before the record is made.
 */
final class WireRecord<T> extends Serializer<T> {

    private record Part(int index, String name, Method read, Class<?> type, DeclaredType declared, boolean nullable) {
        static Part of(int index, RecordComponent component) {
            Method read = component.getAccessor();
            read.setAccessible(true);
            return new Part(
                    index,
                    component.getName(),
                    read,
                    component.getType(),
                    DeclaredType.of(component.getGenericType()),
                    component.getAnnotatedType().isAnnotationPresent(Nullable.class));
        }
    }

    private static final class Shape {
        final Constructor<?> make;
        final Part[] parts;

        Shape(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            parts = IntStream.range(0, components.length)
                    .mapToObj(index -> Part.of(index, components[index]))
                    .sorted(Comparator.comparing(Part::name))
                    .toArray(Part[]::new);
            try {
                make = type.getDeclaredConstructor(
                        Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("every record has a canonical constructor", e);
            }
            make.setAccessible(true);
        }
    }

    /** One for the JVM: a method is dear to call for the first time, and a node has many a Kryo. */
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return new Shape(type);
        }
    };

    private static final Object[] NO_ARGUMENTS = {};

    private final Class<T> type;
    private Part[] parts = {};
    private @Nullable Constructor<?> make;

    /** Of each part whose class is final; null for the others. */
    private @Nullable Serializer<Object>[] fixed = serializers(0);

    WireRecord(Class<T> type) {
        this.type = type;
    }

    @SuppressWarnings("unchecked") // Java has no arrays of a generic type
    private static @Nullable Serializer<Object>[] serializers(int length) {
        return (Serializer<Object>[]) new Serializer<?>[length];
    }

    /** At the first use, for the class of a part may be registered after this one. */
    @SuppressWarnings("unchecked") // Kryo's registrations are raw
    private Constructor<?> prepare(Kryo kryo) {
        if (make != null) return make;
        Shape shape = SHAPES.get(type);
        parts = shape.parts;
        fixed = serializers(parts.length);
        for (int i = 0; i < parts.length; i++)
            if (kryo.isFinal(parts[i].type)) fixed[i] = kryo.getSerializer(parts[i].type);
        make = shape.make;
        return make;
    }

    @Override
    public void write(Kryo kryo, Output output, T value) {
        prepare(kryo);
        for (int i = 0; i < parts.length; i++) {
            Part part = parts[i];
            Serializer<Object> serializer = fixed[i];
            try {
                Object found = part.read.invoke(value, NO_ARGUMENTS);
                if (serializer == null) kryo.writeClassAndObject(output, found);
                else if (part.type.isPrimitive()) serializer.write(kryo, output, found);
                else kryo.writeObjectOrNull(output, found, serializer);
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw failure(part, e);
            }
        }
    }

    @Override
    public @Nullable T read(Kryo kryo, Input input, Class<? extends T> wanted) {
        WireKryo wire = (WireKryo) kryo;
        Constructor<?> constructor = prepare(kryo);
        @Nullable Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            Part part = parts[i];
            Object found = read(kryo, input, part, fixed[i]);
            if (wire.hasRefused() && isLetter(kryo)) found = wire.unreadable();
            if (wire.hasRefused()) continue;
            if (found == null ? !part.nullable : !part.declared.holds(found))
                throw new MalformedBytes("no " + part.declared + " as " + part.name + " of " + type.getSimpleName());
            values[part.index] = found;
        }
        if (wire.hasRefused()) return null;
        try {
            return type.cast(constructor.newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw new KryoException("not a " + type.getSimpleName() + ": " + e.getCause(), e);
        }
    }

    /** Whether this record is the outermost, and one that says who sent what is in it. */
    private boolean isLetter(Kryo kryo) {
        return kryo.getDepth() == 1 && Sized.Wanted.class.isAssignableFrom(type);
    }

    private @Nullable Object read(Kryo kryo, Input input, Part part, @Nullable Serializer<Object> serializer) {
        try {
            if (serializer == null) return kryo.readClassAndObject(input);
            if (part.type.isPrimitive()) return serializer.read(kryo, input, part.type);
            return kryo.readObjectOrNull(input, part.type, serializer);
        } catch (RuntimeException e) {
            throw failure(part, e);
        }
    }

    private KryoException failure(Part part, Exception why) {
        KryoException failure = why instanceof KryoException known ? known : new KryoException(why);
        failure.addTrace(part.name + " (" + type.getName() + ")");
        return failure;
    }
}
