#!/usr/bin/env bash
# Akka with remoting: a thread that has once turned a text into an actor's reference keeps that whole actor system for as long as the thread lives.
#
# Seen with Akka 2.8.5 (Scala 2.13) and Temurin 25.0.3. `ActorRefResolver.resolveActorRef` goes through a cache in a ThreadLocal of the system, and the cache
# leads back to that ThreadLocal, so the entry is never cleared. Akka's own threads end with their system; a test runner's, or those of a pool, do not.
# Of five systems that had terminated, all five were still there after a full collection; none was where a thread that ended had done the same.
set -euo pipefail
command -v mvn >/dev/null && java=$(for d in "${JAVA_HOME:-/none}" /usr/lib/jvm/*25*; do [ -x "$d/bin/java" ] && echo "$d/bin" && break; done) && [ -n "$java" ] ||
  { echo "needs Maven and a JDK 25" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >pom.xml <<'POM'
<project><modelVersion>4.0.0</modelVersion><groupId>f</groupId><artifactId>f</artifactId><version>1</version><dependencies>
<dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId><version>2.8.5</version></dependency>
</dependencies></project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory="$work/lib" >/dev/null 2>&1
libraries=$(printf '%s:' lib/*.jar)

cat >Kept.java <<'JAVA'
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

public class Kept {
    /** All else is done on a thread that ends. */
    static long kept(Executor resolving) throws Exception {
        List<WeakReference<Object>> ended = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            FutureTask<WeakReference<Object>> life = new FutureTask<>(() -> {
                ActorSystem<String> system = ActorSystem.create(Behaviors.ignore(), "f", ConfigFactory.parseString(
                        "akka { actor.provider = remote, remote.artery.canonical { hostname = 127.0.0.1, port = 0 } }"));
                ActorRefResolver resolver = ActorRefResolver.get(system);
                FutureTask<Object> resolved = new FutureTask<>(() -> resolver.resolveActorRef(resolver.toSerializationFormat(system)));
                resolving.execute(resolved);
                resolved.get();
                system.terminate();
                system.getWhenTerminated().toCompletableFuture().get();
                return new WeakReference<>(system.classicSystem());
            });
            new Thread(life).start();
            ended.add(life.get());
        }
        Thread.sleep(3000);
        System.gc();
        return ended.stream().filter(system -> !system.refersTo(null)).count();
    }

    public static void main(String[] args) throws Exception {
        System.out.println(kept(task -> new Thread(task).start()) + " " + kept(Executors.newSingleThreadExecutor()));
        System.exit(0);
    }
}
JAVA
"$java/javac" -cp "$libraries" Kept.java
read -r brief lasting < <("$java/java" -cp ".:$libraries" Kept 2>/dev/null | tail -n 1)
echo "$("$java/java" -version 2>&1 | sed -n 2p)"
echo "of five systems that have terminated are kept: $brief after threads that ended, $lasting after a thread that goes on"
[ "$brief" = 0 ] && [ "$lasting" = 5 ] || { echo "this has changed" >&2; exit 1; }
