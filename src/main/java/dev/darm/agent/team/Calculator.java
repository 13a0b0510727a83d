package dev.darm.agent.team;

import com.ezylang.evalex.BaseException;
import com.ezylang.evalex.Expression;
import com.ezylang.evalex.config.ExpressionConfiguration;
import com.ezylang.evalex.parser.ASTNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** The tool that reckons, in 34 decimal digits. It takes figures and signs alone: the library's functions know the clock, and some take any time. */
public final class Calculator implements TeamTool {

    private static final Pattern ARITHMETIC = Pattern.compile("(?:[\\d.+\\-*/%^() ]|sqrt){1,200}");

    /** An exponent that is more than a number of three digits. */
    private static final Pattern LARGE_POWER = Pattern.compile("\\^(?! *-?\\d{1,3}(?:\\.\\d+)?(?![\\d.]| *\\^))");

    /** Of powers within each other together: a remainder or a root writes out all the digits of its number. */
    private static final int MOST_DEGREE = 1_000;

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
                    "expected up to 200 figures and signs, and as an exponent a number of three digits at most"));
        try {
            Expression expression = new Expression(
                    argument,
                    ExpressionConfiguration.builder()
                            .mathContext(MathContext.DECIMAL128)
                            .build());
            if (degree(expression.getAbstractSyntaxTree()) > MOST_DEGREE)
                throw new IllegalArgumentException(
                        "the exponents of a power of a power multiply to more than " + MOST_DEGREE);
            BigDecimal result = expression.evaluate().getNumberValue();
            return CompletableFuture.completedStage(List.of(new Excerpt(
                    "", Math.abs(result.scale()) > MOST_PLAIN_DIGITS ? result.toString() : result.toPlainString())));
        } catch (BaseException | RuntimeException e) {
            return CompletableFuture.failedStage(
                    new IllegalArgumentException("that cannot be reckoned: " + e.getMessage()));
        }
    }

    /** The highest product of exponents that any number in {@code term} is raised by; none counts as less than 1. */
    private static double degree(ASTNode term) {
        List<ASTNode> parts = term.getParameters();
        if (!term.getToken().getValue().equals("^"))
            return parts.stream().mapToDouble(Calculator::degree).max().orElse(1);
        ASTNode exponent = parts.getLast();
        // below its minus
        while (!exponent.getParameters().isEmpty())
            exponent = exponent.getParameters().getFirst();
        return degree(parts.getFirst())
                * Math.max(1, Double.parseDouble(exponent.getToken().getValue()));
    }
}
