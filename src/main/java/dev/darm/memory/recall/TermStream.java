package dev.darm.memory.recall;

import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.TermFrequencyAttribute;

/** Terms that were made elsewhere, as Lucene wants them. */
final class TermStream extends TokenStream {

    private record Weighed(String term, int times) {}

    private final List<Weighed> terms = new ArrayList<>();
    private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
    private final TermFrequencyAttribute frequency = addAttribute(TermFrequencyAttribute.class);
    private int next;

    /** Adds {@code more}, each as if it stood there so many {@code times}. */
    TermStream with(List<String> more, int times) {
        for (String one : more) terms.add(new Weighed(one, times));
        return this;
    }

    @Override
    public boolean incrementToken() {
        clearAttributes();
        if (next == terms.size()) return false;
        Weighed one = terms.get(next++);
        term.append(one.term());
        frequency.setTermFrequency(one.times());
        return true;
    }

    @Override
    public void reset() {
        next = 0;
    }
}
