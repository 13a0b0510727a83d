#!/usr/bin/env bash
# java-llama.cpp 4.2.0 (de.kherud:llama) tidies up when its first class is used: it deletes every file of the JVM's temporary folder whose name begins with "llama",
# whoever made it. A Llama model that was downloaded to /tmp is gone before it can be loaded, and nothing is said. The property de.kherud.llama.tmpdir moves that folder.
#
# Seen:
#   before: llama-3.2-1b.gguf qwen2.5-1b.gguf
#   after: qwen2.5-1b.gguf
#
# Needs Linux, libgomp, Maven and a JDK. It uses a temporary folder of its own.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -B -q dependency:copy -Dartifact=de.kherud:llama:4.2.0 -DoutputDirectory=lib >&2
mkdir tmp
touch tmp/llama-3.2-1b.gguf tmp/qwen2.5-1b.gguf
cat >Load.java <<'JAVA'
public class Load {
    public static void main(String[] args) throws Exception {
        Class.forName("de.kherud.llama.LlamaModel");
    }
}
JAVA
seen="before: $(cd tmp && echo *.gguf)"
java -Djava.io.tmpdir="$work/tmp" -cp 'lib/*' Load.java >&2
seen="$seen
after: $(cd tmp && echo *.gguf)"
echo "$seen"
[ "$seen" = 'before: llama-3.2-1b.gguf qwen2.5-1b.gguf
after: qwen2.5-1b.gguf' ] || { echo "this has changed" >&2; exit 1; }
