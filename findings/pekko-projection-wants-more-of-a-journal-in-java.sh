#!/usr/bin/env bash
# Apache Pekko Projection and a read journal that has queries by slices: the Scala API takes it, the Java API refuses it.
#
# Seen with Pekko Projection 1.0.0 on Pekko 1.1.3; no later one was tried. `EventSourcedProvider.eventsBySlices` takes any `EventsBySliceQuery` in Scala. In Java the same call throws an
# IllegalArgumentException unless the journal is an `EventTimestampQuery` too. So the author of a journal who tries it from Scala does not see that no Java
# projection can use it.
set -euo pipefail
command -v mvn >/dev/null && command -v javac >/dev/null || { echo "needs Maven and a JDK" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >Slices.java <<'JAVA'
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.ReadJournalProvider;

public class Slices implements ReadJournalProvider {

    /** No query is run, so none needs a body. */
    private static <T> T only(Class<T> queries) {
        return queries.cast(Proxy.newProxyInstance(queries.getClassLoader(), new Class<?>[] {queries}, (self, method, arguments) -> null));
    }

    public org.apache.pekko.persistence.query.javadsl.ReadJournal javadslReadJournal() {
        return only(org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery.class);
    }

    public org.apache.pekko.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
        return only(org.apache.pekko.persistence.query.typed.scaladsl.EventsBySliceQuery.class);
    }

    private static String tried(Runnable call) {
        try {
            call.run();
            return "taken";
        } catch (IllegalArgumentException e) {
            return "refused" + e.getMessage().replaceFirst(".* must implement .*[.](\\w+)].*", ", wants $1");
        }
    }

    public static void main(String[] args) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "f", ConfigFactory.load(ConfigFactory.parseString("slices.class = Slices")));
        try {
            System.out.println("Scala: " + tried(() -> org.apache.pekko.projection.eventsourced.scaladsl.EventSourcedProvider.eventsBySlices(system, "slices", "Lamp", 0, 1023))
                    + "; Java: " + tried(() -> org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider.eventsBySlices(system, "slices", "Lamp", 0, 1023)));
        } finally {
            system.terminate();
        }
    }
}
JAVA

version=1.0.0
cat >pom.xml <<POM
<project><modelVersion>4.0.0</modelVersion><groupId>f</groupId><artifactId>f</artifactId><version>1</version>
<dependencyManagement><dependencies><dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-bom_2.13</artifactId><version>1.1.3</version><type>pom</type><scope>import</scope></dependency></dependencies></dependencyManagement>
<dependencies><dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-projection-eventsourced_2.13</artifactId><version>$version</version></dependency></dependencies></project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory="$work/$version" >/dev/null 2>&1
javac -cp "$version/*" Slices.java
said=$(java -cp ".:$version/*" Slices 2>/dev/null | grep '^Scala')
echo "Pekko Projection $version: $said"
[ "$said" = "Scala: taken; Java: refused, wants EventTimestampQuery" ] || { echo "this has changed" >&2; exit 1; }
