#!/usr/bin/env bash
# A cluster's Member is declared Serializable, but Java cannot serialize it in Akka 2.6.21 and 2.8.5, as it could in 2.6.8.
#
# Seen with these versions (Scala 2.13) and Temurin 25.0.3. The newer Member has the version of its application in a field, and akka.util.Version is not
# serializable. A program that puts members into its own messages still compiles after an upgrade; Java serialization then refuses them.
set -euo pipefail
command -v mvn >/dev/null && java=$(for d in "${JAVA_HOME:-/none}" /usr/lib/jvm/*25*; do [ -x "$d/bin/java" ] && echo "$d/bin" && break; done) && [ -n "$java" ] ||
  { echo "needs Maven and a JDK 25" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >Write.java <<'JAVA'
import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;

public class Write {
    public static void main(String[] args) throws Exception {
        ActorSystem system = ActorSystem.create("f", ConfigFactory.parseString(
                "akka { actor.provider = cluster, loglevel = OFF, remote.artery.canonical { hostname = 127.0.0.1, port = 0 } }"));
        Member member = Cluster.get(system).selfMember();
        String result = "written";
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream())) {
            out.writeObject(member);
        } catch (NotSerializableException e) {
            result = e.toString();
        }
        System.out.println("Serializable: " + (member instanceof Serializable) + "; " + result);
        Runtime.getRuntime().halt(0);
    }
}
JAVA
"$java/java" -version 2>&1 | sed -n 2p
for version in 2.6.8 2.6.21 2.8.5; do
  cat >pom.xml <<POM
<project><modelVersion>4.0.0</modelVersion><groupId>f</groupId><artifactId>f</artifactId><version>1</version><dependencies>
<dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster_2.13</artifactId><version>$version</version></dependency>
</dependencies></project>
POM
  mvn -B -q dependency:copy-dependencies -DoutputDirectory="$work/$version" >/dev/null 2>&1
  echo "Akka $version: $(timeout 60 "$java/java" -cp "$version/*" Write.java 2>/dev/null | grep '^Serializable')" | tee -a seen.txt
done
grep -q '2.6.8: Serializable: true; written' seen.txt &&
  [ "$(grep -c 'Serializable: true; java.io.NotSerializableException: akka.util.Version' seen.txt)" = 2 ] || { echo "this has changed" >&2; exit 1; }
