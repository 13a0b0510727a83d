#!/usr/bin/env bash
# DJL's tokenizers 0.40.0 (ai.djl.huggingface:tokenizers) load their native library from RUST_LIBRARY_PATH, which may name the file or its folder. On a machine
# without a graphics card of NVIDIA the folder fails, though the library lies in it: the loader looks for a subfolder by the card's architecture, and has none.
#
# Seen:
#   file: loaded
#   folder: java.lang.NullPointerException: Cannot invoke "String.isEmpty()" because "cudaArch" is null
#
# Needs Linux without such a card, Maven and a JDK.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >pom.xml <<'POM'
<project><modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version><dependencies>
<dependency><groupId>ai.djl.huggingface</groupId><artifactId>tokenizers</artifactId><version>0.40.0</version></dependency>
</dependencies></project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory=lib >&2
folder="native/lib/linux-$(uname -m)/cpu"
jar xf lib/tokenizers-0.40.0.jar "$folder/libtokenizers.so"
cat >Load.java <<'JAVA'
public class Load {
    public static void main(String[] args) {
        try {
            ai.djl.huggingface.tokenizers.jni.LibUtils.checkStatus();
            System.out.println("loaded");
        } catch (RuntimeException e) {
            System.out.println(e.getCause());
        }
    }
}
JAVA
load() { RUST_LIBRARY_PATH=$1 DJL_OFFLINE=true java -cp 'lib/*' Load.java 2>/dev/null; }
seen="file: $(load "$work/$folder/libtokenizers.so")
folder: $(load "$work/$folder")"
echo "$seen"
[ "$seen" = 'file: loaded
folder: java.lang.NullPointerException: Cannot invoke "String.isEmpty()" because "cudaArch" is null' ] || { echo "this has changed" >&2; exit 1; }
