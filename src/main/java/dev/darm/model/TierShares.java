package dev.darm.model;

import dev.darm.model.RouterCore.Option;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * P(tier | x) of DARM-ANN 3.0 §5.5: for each grade, how likely it is the smallest whose answer will do. A grade is needed where it is right and all smaller ones are
 * wrong (a continuation-ratio model over the classifiers of the models); what none can answer falls to the largest.
 *
 * @param shares by grade, the smallest first; together 1, or none where no model is at hand
 * @param expectedCost Σ P(tier | x) · Cost(tier), in the currency of the prices
 * @param speedUp the cost of the largest grade over that; 1 where nothing costs anything
 */
public record TierShares(Map<Grade, Double> shares, double expectedCost, double speedUp) {

    /** @param fit the models without a hindrance; of each grade the one counts that most likely answers well, and of equal ones the first */
    static TierShares of(List<Option> fit) {
        Map<Grade, Option> best = new EnumMap<>(Grade.class);
        fit.forEach(one -> best.merge(one.model().grade(), one, (a, b) -> b.likely() > a.likely() ? b : a));
        Map<Grade, Double> shares = new EnumMap<>(Grade.class);
        double left = 1;
        double expected = 0;
        double largest = 0;
        for (Option one : best.values()) {
            double share = shares.size() == best.size() - 1 ? left : left * one.likely();
            shares.put(one.model().grade(), share);
            left -= share;
            expected += share * one.cost();
            largest = one.cost();
        }
        return new TierShares(Collections.unmodifiableMap(shares), expected, expected > 0 ? largest / expected : 1);
    }

    /** Route(x) of the paper; of equal ones the smaller, and {@link Grade#TINY} where there is none. */
    Grade likeliest() {
        return shares.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Grade.TINY);
    }
}
