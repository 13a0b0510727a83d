package dev.darm.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class HashTest {
    @Property(tries = 100)
    void aHashIsItsBytes(@ForAll @Size(Hash.LENGTH) byte[] bytes) {
        Hash hash = Hash.ofBytes(bytes);

        assertThat(hash.toBytes()).isEqualTo(bytes);
        assertThat(Hash.ofHex(HexFormat.of().formatHex(bytes))).isEqualTo(hash);
        assertThat(hash.prefix()).isEqualTo(ByteBuffer.wrap(bytes).getLong());
        assertThat(hash.hashCode())
                .as("stored claims lie in the shard that this names")
                .isEqualTo(ByteBuffer.wrap(bytes).getInt());
        assertThat(Hash.of((byte) 1, hash, Hash.ZERO)).isEqualTo(Hash.of(new byte[] {1}, bytes, new byte[Hash.LENGTH]));
    }

    @Property(tries = 400)
    void hashesCompareAsUnsignedBytesWhereverTheyDiffer(
            @ForAll @Size(Hash.LENGTH) byte[] one,
            @ForAll @IntRange(max = Hash.LENGTH - 1) int at,
            @ForAll byte instead) {
        byte[] other = one.clone();
        other[at] = instead;

        assertThat(Integer.signum(Hash.ofBytes(one).compareTo(Hash.ofBytes(other))))
                .isEqualTo(Integer.signum(Arrays.compareUnsigned(one, other)));
        assertThat(Hash.ofBytes(one).equals(Hash.ofBytes(other))).isEqualTo(one[at] == instead);
    }
}
