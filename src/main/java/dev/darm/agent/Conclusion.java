package dev.darm.agent;

/**
 * An answer that a team has come to, as an agent keeps it among its own.
 *
 * @param course by which it came about
 * @param wasWrong to be run once, when somebody says so
 */
public record Conclusion(Course course, Runnable wasWrong) {}
