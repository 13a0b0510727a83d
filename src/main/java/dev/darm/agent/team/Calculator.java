package dev.darm.agent.team;

import com.ezylang.evalex.BaseException;
import com.ezylang.evalex.Expression;
import com.ezylang.evalex.config.ExpressionConfiguration;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** The tool that reckons, in 34 decimal digits. It takes figures and signs alone: the library's functions know the clock, and some take any time. */
public final class Calculator implements TeamTool {

    private static final Pattern ARITHMETIC = Pattern.compile("(?:[\\d.+\\-*/%^() ]|sqrt){1,200}");

    /** A power of three digits at most, and none of another. */
    private static final Pattern LARGE_POWER = Pattern.compile("\\^(?! *-?\\d{1,3}(?:\\.\\d+)?(?![\\d.]))|\\^.*\\^");

    private static final int MOST_PLAIN_DIGITS = 40;

    @Override
    public String use() {
        return "give figures with + - * / % ^ ( ) and sqrt; it gives the result";
    }

    @Override
    public CompletionStage<List<Excerpt>> call(Client client, String argument) {
        if (!ARITHMETIC.matcher(argument).matches()
                || LARGE_POWER.matcher(argument).find())
            return CompletableFuture.failedStage(new IllegalArgumentException(
                    "expected up to 200 figures and signs, with one power of three digits at most"));
        try {
            BigDecimal result = new Expression(
                            argument,
                            ExpressionConfiguration.builder()
                                    .mathContext(MathContext.DECIMAL128)
                                    .build())
                    .evaluate()
                    .getNumberValue();
            return CompletableFuture.completedStage(List.of(new Excerpt(
                    "", Math.abs(result.scale()) > MOST_PLAIN_DIGITS ? result.toString() : result.toPlainString())));
        } catch (BaseException | RuntimeException e) {
            return CompletableFuture.failedStage(
                    new IllegalArgumentException("that cannot be reckoned: " + e.getMessage()));
        }
    }
}
