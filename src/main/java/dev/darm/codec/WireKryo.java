package dev.darm.codec;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One Kryo with DARM's classes registered; used by one thread at a time. */
final class WireKryo extends Kryo {

    /** Ids of what the JDK and Akka bring; packages start at 100. */
    private static final int FIRST_BASE_ID = 20;

    /** How deep values may lie in each other; ours lie less than ten deep, and the reader's stack is finite. */
    private static final int MAX_DEPTH = 32;

    /** Room that a list gets before its elements are there; a list may say that it is as long as the whole message. */
    private static final int FIRST_ROOM = 256;

    /** The buffers of a message up to this size serve the next; fresh memory is in no cache of the processor. */
    private static final int KEPT_BYTES = 16 * 1024;

    private byte[] buffer = new byte[512];
    private ByteWriter canonical = new ByteWriter();

    /** Of the first canonical value in this message that cannot be. Reading goes on behind it, with null for it and for every record from there on. */
    private @Nullable MalformedBytes refusal;

    WireKryo(ExtendedActorSystem system, List<WireTypes> types) {
        setRegistrationRequired(true);
        setReferences(false);
        setWarnUnregisteredClasses(false);
        setMaxDepth(MAX_DEPTH);
        registerBase(system);
        for (WireTypes wire : types) {
            int id = wire.firstId();
            for (Class<?> type : wire.classes()) registerOne(type, id++);
        }
    }

    /** The bytes of a message; throws a {@code KryoException} when they are more than {@code maxBytes}. */
    byte[] bytes(Object message, int maxBytes) {
        try (Output output = new Output(buffer, maxBytes)) {
            writeClassAndObject(output, message);
            if (output.getBuffer().length <= KEPT_BYTES) buffer = output.getBuffer();
            return output.toBytes();
        }
    }

    /** The message that {@code input} begins with; throws {@link MalformedBytes} or another runtime exception where it has none. */
    @Nullable
    Object message(Input input) {
        try {
            Object message = readClassAndObject(input);
            if (refusal != null) throw refusal;
            return message;
        } finally {
            refusal = null;
        }
    }

    boolean hasRefused() {
        return refusal != null;
    }

    /** The stand-in for the message that was just read, of which a value {@linkplain #hasRefused was refused}. */
    Unreadable unreadable() {
        Unreadable unreadable =
                new Unreadable(String.valueOf(Objects.requireNonNull(refusal).getMessage()));
        refusal = null;
        return unreadable;
    }

    /** Any list, map, set or actor reference goes under one id, whatever class carries it. */
    @Override
    public Registration getRegistration(Class type) {
        return super.getRegistration(family(type));
    }

    private static Class<?> family(Class<?> type) {
        if (type.getSuperclass() == Record.class) return type;
        if (ActorRef.class.isAssignableFrom(type)) return ActorRef.class;
        if (List.class.isAssignableFrom(type)) return List.class;
        if (SortedMap.class.isAssignableFrom(type)) return SortedMap.class;
        if (Map.class.isAssignableFrom(type)) return Map.class;
        if (Set.class.isAssignableFrom(type)) return Set.class;
        if (type.isEnum() || !Enum.class.isAssignableFrom(type)) return type;
        return type.getSuperclass();
    }

    private void registerBase(ExtendedActorSystem system) {
        int id = FIRST_BASE_ID;
        register(List.class, new Lists(), id++);
        register(Map.class, new Maps<>(false), id++);
        register(SortedMap.class, new Maps<>(true), id++);
        register(Set.class, new Sets(), id++);
        register(ActorRef.class, new Refs(ActorRefResolver.get(ActorSystem.wrap(system))), id++);
        register(byte[].class, id++);
        register(float[].class, id++);
        register(Optional.class, id++);
        register(OptionalLong.class, id++);
        register(Instant.class, id++);
        register(Duration.class, id++);
        register(Hash.class, new Hashes(), id++);
    }

    private void registerOne(Class<?> type, int id) {
        if (getClassResolver().getRegistration(id) != null)
            throw new IllegalStateException("wire id " + id + " used twice, by " + type.getName());
        if (Canonical.class.isAssignableFrom(type)) register(type, new Canonicals(type), id);
        else if (type.isRecord()) register(type, new WireRecord<>(type), id);
        else register(type, id);
    }

    private static void writeSize(Output output, int size) {
        output.writeVarInt(size, true);
    }

    /** A length that could not be there is refused before anything is allocated for it. */
    private static int readSize(Input input) {
        int size = input.readVarInt(true);
        if (size < 0 || size > input.limit() - input.position())
            throw new MalformedBytes(
                    "a length of " + size + " with " + (input.limit() - input.position()) + " bytes left");
        return size;
    }

    private static final class Lists extends Serializer<List<?>> {
        @Override
        public void write(Kryo kryo, Output output, List<?> values) {
            writeSize(output, values.size());
            for (Object value : values) kryo.writeClassAndObject(output, value);
        }

        @Override
        public List<?> read(Kryo kryo, Input input, Class<? extends List<?>> type) {
            int size = readSize(input);
            List<Object> values = new ArrayList<>(Math.min(size, FIRST_ROOM));
            for (int i = 0; i < size; i++) values.add(kryo.readClassAndObject(input));
            return Collections.unmodifiableList(values);
        }
    }

    private static final class Sets extends Serializer<Set<?>> {
        @Override
        public void write(Kryo kryo, Output output, Set<?> values) {
            writeSize(output, values.size());
            for (Object value : values) kryo.writeClassAndObject(output, value);
        }

        @Override
        public Set<?> read(Kryo kryo, Input input, Class<? extends Set<?>> type) {
            int size = readSize(input);
            Set<Object> values = new LinkedHashSet<>();
            for (int i = 0; i < size; i++) values.add(kryo.readClassAndObject(input));
            return Collections.unmodifiableSet(values);
        }
    }

    private static final class Maps<M extends Map<?, ?>> extends Serializer<M> {
        private final boolean sorted;

        Maps(boolean sorted) {
            this.sorted = sorted;
        }

        @Override
        public void write(Kryo kryo, Output output, M map) {
            writeSize(output, map.size());
            map.forEach((key, value) -> {
                kryo.writeClassAndObject(output, key);
                kryo.writeClassAndObject(output, value);
            });
        }

        @Override
        @SuppressWarnings("unchecked")
        public M read(Kryo kryo, Input input, Class<? extends M> type) {
            int size = readSize(input);
            Map<Object, Object> map = sorted ? new TreeMap<>() : new LinkedHashMap<>();
            for (int i = 0; i < size; i++) map.put(kryo.readClassAndObject(input), kryo.readClassAndObject(input));
            return (M)
                    (sorted
                            ? Collections.unmodifiableSortedMap((SortedMap<Object, Object>) map)
                            : Collections.unmodifiableMap(map));
        }
    }

    private static final class Refs extends Serializer<ActorRef<?>> {
        private final ActorRefResolver resolver;

        Refs(ActorRefResolver resolver) {
            this.resolver = resolver;
        }

        @Override
        public void write(Kryo kryo, Output output, ActorRef<?> ref) {
            output.writeString(resolver.toSerializationFormat(ref));
        }

        @Override
        public ActorRef<?> read(Kryo kryo, Input input, Class<? extends ActorRef<?>> type) {
            return resolver.resolveActorRef(input.readString());
        }
    }

    private static final class Hashes extends Serializer<Hash> {
        @Override
        public void write(Kryo kryo, Output output, Hash hash) {
            output.writeBytes(hash.toBytes());
        }

        @Override
        public Hash read(Kryo kryo, Input input, Class<? extends Hash> type) {
            return Hash.ofBytes(input.readBytes(Hash.LENGTH));
        }
    }

    /** A canonical value travels as its canonical bytes. */
    private final class Canonicals extends Serializer<Canonical> {
        private final Class<?> type;
        private final Method read;

        Canonicals(Class<?> type) {
            this.type = type;
            try {
                read = type.getDeclaredMethod("read", ByteReader.class);
                read.setAccessible(true);
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(type.getName() + " needs a static read(ByteReader)", e);
            }
            if (!Modifier.isStatic(read.getModifiers()))
                throw new IllegalStateException(type.getName() + ".read(ByteReader) must be static");
        }

        @Override
        public void write(Kryo kryo, Output output, Canonical value) {
            ByteWriter writer = canonical.cleared();
            value.write(writer);
            if (writer.size() > KEPT_BYTES) canonical = new ByteWriter();
            writeSize(output, writer.size());
            output.writeBytes(writer.buffer(), 0, writer.size());
        }

        @Override
        @SuppressWarnings("ReturnsNullCollection")
        public @Nullable Canonical read(Kryo kryo, Input input, Class<? extends Canonical> wanted) {
            int size = readSize(input);
            ByteReader reader = new ByteReader(input.getBuffer(), input.position(), size);
            input.setPosition(input.position() + size);
            if (refusal != null) return null;
            try {
                Canonical value = (Canonical) read.invoke(null, reader);
                reader.end();
                return value;
            } catch (InvocationTargetException | MalformedBytes e) {
                Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
                refusal = new MalformedBytes("not a " + type.getSimpleName() + ": "
                        + (cause instanceof MalformedBytes ? cause.getMessage() : cause));
                refusal.initCause(cause);
                return null;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
