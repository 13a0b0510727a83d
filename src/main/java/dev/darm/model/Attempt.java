package dev.darm.model;

import java.time.Duration;

/**
 * The reply of one model to a task whose right answer is known.
 *
 * @param answer within the reply, in a form in which two that say the same are equal
 * @param said the reply; without a text or tokens where it was cut off
 * @param time of its call
 */
public record Attempt(Outcome outcome, Object answer, Completion said, Duration time, Cost cost) {}
