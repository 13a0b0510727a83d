package dev.darm.agent;

import java.util.List;
import java.util.regex.Pattern;

/** Telephone numbers, opening hours and addresses for mail, the web and IP, which have a form: a row with somebody's call sign does not answer for a phone number, however like one it reads. English only. */
final class ContactDetails {

    /** @param told has its form, or says something of it in words: "has no phone" */
    private record Detail(Pattern asked, Pattern told) {

        Detail(String name, String told) {
            this(
                    Pattern.compile("(?i)^\\s*(?:what(?: is| are|['\u2019]?s)|give me|tell me) (?:.{1,60}['\u2019]s (?:"
                            + name + ")\\W*$|the (?:" + name + ") (?:of|for) )"),
                    Pattern.compile("(?i)" + told));
        }
    }

    private static final List<Detail> DETAILS = List.of(
            new Detail(
                    "(?:tele|cell )?phone(?: number)?|mobile number",
                    "(?<![\\p{L}\\d])\\d(?:[ ()./-]{0,2}\\d){2}|phone|\\b(?:tel|mobile|cell|ext|number)\\b"),
            new Detail("e-?mail(?: address)?", "@|mail|[\\[( ]at[\\]) ].{0,60}(?:\\.\\p{L}|dot)"),
            new Detail("web ?site|home ?page", "[\\p{L}\\d][.\u2024]\\p{L}{2}|http|web|site|page|url"),
            new Detail(
                    "(?:opening|office|business) (?:hours|times)",
                    "(?<![\\d.])\\d{1,2}(?:[:.h]\\d\\d(?!\\d)| ?(?:[ap]\\.?m|h\\b|o'clock|(?:[-\u2013/]|to|till|until) ?\\d))"
                            + "|open|clos|shut|hour|time|day|daily|week|dawn|dusk|sun(?:rise|set)|noon|night|morning|evening|appointment|clock|\\b(?:till|until|mon|tue|wed|thu|fri|sat|sun|between|from)\\b|\\d{4}[-\u2013]\\d{4}|\\d\u2014\\d"),
            new Detail("ip(?: address)?", "\\d\\.\\d|[\\da-f]:[\\da-f:]|\\b(?:ip(?:v[46])?|dhcp|address)\\b"));

    private final List<Detail> wanted;

    /** Those that {@code question} asks for. */
    ContactDetails(String question) {
        this.wanted = DETAILS.stream()
                .filter(one -> one.asked.matcher(question).find())
                .toList();
    }

    /** Whether one is asked for, and {@code claim} has none. */
    boolean areLackingIn(String claim) {
        return wanted.stream().anyMatch(one -> !one.told.matcher(claim).find());
    }
}
