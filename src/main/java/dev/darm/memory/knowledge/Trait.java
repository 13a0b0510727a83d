package dev.darm.memory.knowledge;

/**
 * One property of a named thing, of which it has one value at a time: "Oster is Merowland's capital" and "Merowland has the capital Oster" are the same trait.
 *
 * @param slot the thing and the property, in lower case
 * @param condition under which, or when, it is said to be so: "in production", "for adults"; empty for always
 */
record Trait(Statement.Slot slot, String condition, TraitValue value) {

    boolean excludes(Trait other) {
        return slot.equals(other.slot) && condition.equals(other.condition) && value.excludes(other.value);
    }

    /** The same of another thing. */
    Trait about(String other) {
        return new Trait(new Statement.Slot(other, slot.relation()), condition, value);
    }
}
