package dev.darm.model;

/**
 * The reply of one model to a task whose right answer is known.
 *
 * @param answer within the reply, in a form in which two that say the same are equal
 * @param cost of its call
 */
public record Attempt(Outcome outcome, Object answer, Cost cost) {}
