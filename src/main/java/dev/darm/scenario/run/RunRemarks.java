package dev.darm.scenario.run;

import dev.darm.scenario.Plan;
import dev.darm.scenario.TimedWork;
import dev.darm.scenario.Work;
import dev.darm.scenario.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The remarks on a run that came to its end: what its scenario names and it has left out, though it may have passed. */
final class RunRemarks {

    private static final int MOST_NAMED = 3;

    private RunRemarks() {}

    /** @param down the machines on which no node runs at the end */
    static List<String> of(Workload workload, Plan plan, List<String> down) {
        Set<String> unfed = workload.documents().stream()
                .map(Workload.Document::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> unasked = workload.questions().stream()
                .map(Work.Question::ask)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (TimedWork item : plan.work()) {
            if (item.work() instanceof Work.Ingest ingest) unfed.remove(ingest.document());
            if (item.work() instanceof Work.Ask ask)
                unasked.remove(ask.question().ask());
        }
        List<String> remarks = new ArrayList<>();
        if (!down.isEmpty()) remarks.add("down at the end, so that nothing was checked there then: " + some(down));
        if (!unfed.isEmpty()) remarks.add("never fed in, at the rate of 'ingest': " + some(List.copyOf(unfed)));
        if (!unasked.isEmpty())
            remarks.add("never asked, at the rate of 'asks' and 'settle' after their documents: "
                    + some(List.copyOf(unasked)));
        return remarks;
    }

    private static String some(List<String> all) {
        String named =
                all.stream().limit(MOST_NAMED).map(one -> "“" + one + "”").collect(Collectors.joining(", "));
        return all.size() > MOST_NAMED ? named + " and " + (all.size() - MOST_NAMED) + " more" : named;
    }
}
