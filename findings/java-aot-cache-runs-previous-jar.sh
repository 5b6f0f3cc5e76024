#!/usr/bin/env bash
# OpenJDK 25.0.2 (from conda-forge), and also Temurin 25.0.3
#
# After a jar is replaced, a JVM with the AOT cache of the previous jar runs the previous classes. It prints no warning,
# and starts even with -XX:AOTMode=on, which is meant to fail if the cache is unusable. A CDS archive of the same jar is
# rejected. This is JDK-8377932. It does not affect every application.
#
# Output seen:
#   no cache: the second release
#   AOT cache: the first release
#   AOT cache, required: the first release
#   CDS archive: the second release
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/tools" openjdk=25.0.2 > /dev/null
PATH=$work/tools/bin:$PATH
java -version

build() {
	echo "public class App { public static void main(String[] args) { System.out.println(\"the $1 release\"); } }" > App.java
	javac App.java
	jar --create --file app.jar --main-class App App.class
}

build first
touch -t 202001010000 app.jar
java -XX:AOTCacheOutput=app.aot -jar app.jar &> training.log
java -XX:ArchiveClassesAtExit=app.jsa -jar app.jar &>> training.log
build second
{
	echo "no cache: $(java -jar app.jar 2>&1)"
	echo "AOT cache: $(java -XX:AOTCache=app.aot -jar app.jar 2>&1)"
	echo "AOT cache, required: $(java -XX:AOTCache=app.aot -XX:AOTMode=on -jar app.jar 2>&1)"
	echo "CDS archive: $(java -XX:SharedArchiveFile=app.jsa -jar app.jar | tail -1)"
} | tee output

diff output - <<'EXPECTED'
no cache: the second release
AOT cache: the first release
AOT cache, required: the first release
CDS archive: the second release
EXPECTED
