package dev.darm.memory.encoding;

import java.util.List;

/**
 * The abbreviations of German, French and Spanish whose points {@link Sentences} takes for the end of a sentence, so that "Der Spind kostet mtl." would be a claim. They are
 * {@link InnerPoints}. One list serves all three, for a short text does not tell French from Spanish.
 */
final class Abbreviations {

    private static final String START = "(?<![\\p{L}\\p{N}.\u2024])";

    /** Those that hardly ever end a sentence, where one would be cut: before a capital or a number. */
    private static final BeforeAPoint WITHIN = BeforeAPoint.of(13, START + """
            (?:mtl|jährl|wöchentl|tägl|[Ll]t|[Gg]em|abzgl|zuzügl|einschl|ausschl|entspr|voraussichtl|gesetzl|schriftl|stellv|[Ss]tv|ordentl|allg|(?<!\\d )dt|Dres|Hrn?|Fam|Dipl|Ing|Hbf\
            |Mmes?|Mlle|MM|[Aa]pprox|[Ee]nv|[Bb]d|[Aa]v|[Aa]prox|Sra?s?|Srta|Sres|Dra|Dña|Avda|Ud|Uds|Lic|Excm[oa]|Ilm[oa]\
            |o\\.a|[Bb]ijv|d\\.w\\.z|m\\.b\\.[tv]|t\\.[abo]\\.v|t\\.w|i\\.[cpsv]\\.[mv]|n\\.a\\.v|m\\.[iu]\\.v|[Dd]hr|[Mm]evr|[Mm]w|drs|zgn|Sig|[Ss]ig\\.ra|[Dd]ott|[Dd]ott\\.ssa|[Aa]vv\
            |i\\. ?H\\. ?v|i\\. ?S\\. ?[dv]|i\\. ?V\\. ?m|i\\. ?A|p\\. ?e[xj]|c\\.-à-d|EE(?=\\. UU))\\.(?= [\\p{Lu}\\d(„«"])""");

    /** Those that are words too, or end a sentence as units and days do. */
    private static final BeforeAPoint BEFORE_A_NUMBER = BeforeAPoint.of(5, START + """
            (?:(?<!\\d )(?:min|Min|Max|S)|(?<=Abs[.\u2024] \\d{1,2} )S|spät|früh|Mo|Di|Mi|Do|Fr|Sa|So|Pkt|Anl|Tab|[Aa]rts?|al|pp?|págs?|núm|nro|máx|mín|tél|Tél|cap|vol|[Ff]ig)\\.(?= \\d)""");

    /** The first point of a legal form; the second may end the sentence. */
    private static final BeforeAPoint LEGAL_FORM = BeforeAPoint.of(2, START + "e\\.(?= [VGK]\\.)");

    private Abbreviations() {}

    static String keptWhole(String text) {
        String kept = text;
        for (BeforeAPoint one : List.of(WITHIN, BEFORE_A_NUMBER, LEGAL_FORM))
            kept = one.replaced(kept, found -> found.group().replace('.', '\u2024'));
        return kept.equals(text) || Language.of(text) == Language.ENGLISH ? text : kept;
    }
}
