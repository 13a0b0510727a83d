package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The surprise of a model at held-out claims, in nats a byte, without an adapter that is proposed and with it. It is 0 where there are no such claims.
 *
 * @param freshBefore on claims of what is to be learned
 * @param oldBefore on claims of what was learned earlier
 */
public record Losses(double freshBefore, double freshAfter, double oldBefore, double oldAfter) implements Canonical {

    /** Nothing was measured. */
    public static final Losses NONE = new Losses(0, 0, 0, 0);

    public Losses {
        if (!Double.isFinite(freshBefore + freshAfter + oldBefore + oldAfter))
            throw new IllegalArgumentException(
                    "expected a finite loss on held-out claims; the adapter's weights are too large for one");
    }

    public double gained() {
        return freshBefore - freshAfter;
    }

    public double forgotten() {
        return oldAfter - oldBefore;
    }

    /** Each figure as the median of several heads has it, which no minority can move beyond the honest ones. */
    public static Losses median(List<Losses> all) {
        return new Losses(
                median(all, Losses::freshBefore),
                median(all, Losses::freshAfter),
                median(all, Losses::oldBefore),
                median(all, Losses::oldAfter));
    }

    private static double median(List<Losses> all, ToDoubleFunction<Losses> figure) {
        return all.stream().mapToDouble(figure).sorted().toArray()[all.size() / 2];
    }

    static Losses read(ByteReader from) {
        return from.valid(() -> new Losses(from.f64(), from.f64(), from.f64(), from.f64()));
    }

    @Override
    public void write(ByteWriter to) {
        to.f64(freshBefore).f64(freshAfter).f64(oldBefore).f64(oldAfter);
    }
}
