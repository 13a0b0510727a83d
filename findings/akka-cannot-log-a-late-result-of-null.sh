#!/usr/bin/env bash
# Akka's pipeToSelf with a CompletionStage<Void>: when its actor has ended meanwhile, the log has a NullPointerException from within Akka instead of a dead letter.
#
# Seen with Akka 2.8.5 (Scala 2.13) and Temurin 25.0.3. A living actor gets such a result like any other. The function that makes a message of it runs in the actor,
# so what is left over is the bare null, and the listener for dead letters asks that for its class. The stack trace names no class of the application.
set -euo pipefail
command -v mvn >/dev/null && java=$(for d in "${JAVA_HOME:-/none}" /usr/lib/jvm/*25*; do [ -x "$d/bin/java" ] && echo "$d/bin" && break; done) && [ -n "$java" ] ||
  { echo "needs Maven and a JDK 25" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >pom.xml <<'POM'
<project><modelVersion>4.0.0</modelVersion><groupId>f</groupId><artifactId>f</artifactId><version>1</version><dependencies>
<dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.13</artifactId><version>2.8.5</version></dependency>
<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
</dependencies></project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory="$work/lib" >/dev/null 2>&1
libraries=$(printf '%s:' lib/*.jar)

cat >Late.java <<'JAVA'
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import java.util.concurrent.CompletableFuture;

public class Late {
    public static void main(String[] args) throws Exception {
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletableFuture<?> piped = args[0].equals("void") ? CompletableFuture.allOf(work) : work;
        ActorSystem<String> system = ActorSystem.create(Behaviors.empty(), "f");
        system.systemActorOf(Behaviors.<String>setup(context -> {
            context.pipeToSelf(piped, (result, failure) -> "done");
            return Behaviors.stopped();
        }), "worker", Props.empty());
        Thread.sleep(3000);
        work.complete("yes");
        Thread.sleep(3000);
        system.terminate();
    }
}
JAVA
"$java/javac" -cp "$libraries" Late.java
for kind in text void; do "$java/java" -cp ".:$libraries" Late $kind >$kind.txt 2>&1; done
"$java/java" -version 2>&1 | sed -n 2p
told=$(grep -o -m1 'Message \[java.lang.String\]' text.txt || true)
thrown=$(grep -m1 '^java.lang.NullPointerException' void.txt || true)
printf 'a text: %s was a dead letter\nvoid: %s\n' "$told" "$thrown"
[ -n "$told" ] && [ -n "$thrown" ] && grep -q DeadLetterListener void.txt && ! grep -q NullPointerException text.txt || { echo "this has changed" >&2; exit 1; }
