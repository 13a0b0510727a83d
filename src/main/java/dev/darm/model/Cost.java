package dev.darm.model;

/**
 * The cost of calls of models.
 *
 * @param tokens read and written, as the servers counted them; of a call that was not counted, the most that it can have had
 * @param joules the watts of each model times the time that it took: reckoned, not measured
 * @param price of the tokens
 */
public record Cost(long tokens, int calls, double joules, double price) {

    public static final Cost NONE = new Cost(0, 0, 0, 0);

    public Cost plus(Cost other) {
        return new Cost(tokens + other.tokens, calls + other.calls, joules + other.joules, price + other.price);
    }
}
