package dev.darm.cli.conversion;

import java.util.List;

/**
 * The parts of a file that were not read.
 *
 * @param words for people, such as "2 hidden sheets (Rates, Old)"
 * @param forNow the names of attachments that may be read another time; what they gave before is still true of them
 */
public record LeftOut(String words, List<String> forNow) {}
