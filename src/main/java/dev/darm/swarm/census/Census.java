package dev.darm.swarm.census;

import dev.darm.swarm.life.Colonies;
import dev.darm.swarm.life.Colony;
import dev.darm.swarm.life.Resident;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The count of the agents of one node.
 *
 * @param online devices that are on
 * @param generations the sum of the agents' generations
 * @param fitness the sum of their fitness
 * @param histogram agents in each twentieth of fitness
 * @param fittest the fittest first
 * @param sample all agents, or 128 at even distances
 */
public record Census(
        int devices,
        int online,
        long population,
        long births,
        long deaths,
        long generations,
        double fitness,
        List<Long> histogram,
        List<Specimen> fittest,
        List<Specimen> sample,
        Service service) {

    static final int BINS = 20;
    static final int FITTEST = 20;
    static final Comparator<Specimen> FITTEST_FIRST = Comparator.comparingDouble(
                    (Specimen one) -> -one.career().fitness())
            .thenComparing(Specimen::lineage);

    private static final int SAMPLE = 128;

    /**
     * The work of a node since its start.
     *
     * @param memories entries of the DHT on it
     * @param refused bad input by its kind
     */
    public record Service(long answers, long judged, long liked, long memories, SortedMap<String, Long> refused) {}

    public Census {
        if (histogram.size() != BINS || fittest.size() > FITTEST || sample.size() > SAMPLE || !Double.isFinite(fitness))
            throw new IllegalArgumentException("a census of another shape than this build's");
    }

    /** Looks at every agent once. */
    public static Census of(Colonies colonies, Service service) {
        long population = colonies.population();
        double weight = Math.max(1, (double) population / SAMPLE);
        long[] histogram = new long[BINS];
        TreeSet<Specimen> fittest = new TreeSet<>(FITTEST_FIRST);
        List<Specimen> sample = new ArrayList<>();
        long seen = 0;
        long generations = 0;
        double sum = 0;
        for (Colony colony : colonies.all())
            for (Resident agent : colony.residents()) {
                double fitness = agent.fitness();
                sum += fitness;
                generations += agent.lineage().generation();
                histogram[Math.min(BINS - 1, (int) (fitness * BINS))]++;
                if (seen++ >= sample.size() * weight) sample.add(Specimen.of(agent, weight));
                if (fittest.size() < FITTEST
                        || fitness > fittest.last().career().fitness()) fittest.add(Specimen.of(agent, 1));
                if (fittest.size() > FITTEST) fittest.pollLast();
            }
        return new Census(
                colonies.all().size(),
                colonies.online().size(),
                seen,
                colonies.all().stream().mapToLong(Colony::births).sum(),
                colonies.all().stream().mapToLong(Colony::deaths).sum(),
                generations,
                sum,
                Arrays.stream(histogram).boxed().toList(),
                List.copyOf(fittest),
                sample,
                service);
    }
}
