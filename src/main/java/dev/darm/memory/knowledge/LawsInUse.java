package dev.darm.memory.knowledge;

import java.util.List;

/** The laws of relations by which the questions of a node take steps: the declared ones, and from its first replay on those that it has learned. Any thread. */
public final class LawsInUse {

    private volatile List<RelationLaw> laws;

    public LawsInUse(List<RelationLaw> declared) {
        this.laws = declared;
    }

    public List<RelationLaw> now() {
        return laws;
    }

    public void switchTo(List<RelationLaw> next) {
        laws = next;
    }
}
