#!/usr/bin/env bash
# Akka's cluster sharding and the class-file API of JDK 25: an agent that copies the code of DDataShardCoordinator gets an IllegalArgumentException.
#
# Seen with akka-cluster-sharding_2.13 2.8.5 and Temurin 25.0.3. The Scala compiler writes a match on Int.MaxValue as a tableswitch whose highest
# case is that number. The JVM runs it, but TableSwitchInstruction.cases() goes on behind the table's end and reports "Bytecode offset out of range".
# So a transform that changes nothing fails on that class, while it copies its neighbours. An agent that lets the exception through has the class
# loaded unchanged, without a word.
set -euo pipefail
command -v mvn >/dev/null && java=$(for d in "${JAVA_HOME:-/none}" /usr/lib/jvm/*25*; do [ -x "$d/bin/java" ] && echo "$d/bin" && break; done) && [ -n "$java" ] ||
  { echo "needs Maven and a JDK 25" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -B -q dependency:copy -Dartifact=com.typesafe.akka:akka-cluster-sharding_2.13:2.8.5 -DoutputDirectory="$work" >/dev/null 2>&1

cat >Copy.java <<'JAVA'
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.util.zip.ZipFile;

public class Copy {
    public static void main(String[] args) throws Exception {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        try (ZipFile jar = new ZipFile(args[0])) {
            for (String name : new String[] {"ShardCoordinator", "DDataShardCoordinator"}) {
                byte[] bytes = jar.getInputStream(jar.getEntry("akka/cluster/sharding/" + name + ".class")).readAllBytes();
                try {
                    files.transformClass(files.parse(bytes), ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
                    System.out.println(name + ": copied");
                } catch (IllegalArgumentException e) {
                    System.out.println(name + ": " + e.getMessage());
                }
            }
        }
    }
}
JAVA
"$java/java" -version 2>&1 | sed -n 2p
"$java/java" Copy.java akka-cluster-sharding_2.13-2.8.5.jar | tee said.txt
grep -qx 'ShardCoordinator: copied' said.txt && grep -q '^DDataShardCoordinator: Bytecode offset out of range' said.txt || { echo "this has changed" >&2; exit 1; }
