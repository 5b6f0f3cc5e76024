#!/usr/bin/env bash
# OpenJDK 17.0.15 and Temurin 25: -Dsun.net.inetaddr.negative.ttl=0 has no effect. A failed
# lookup is cached for 10 seconds, because each JDK's java.security file sets
# networkaddress.cache.negative.ttl=10, and the system property applies only if that is not
# set. Its counterpart -Dsun.net.inetaddr.ttl=0 works, because networkaddress.cache.ttl is
# commented out in java.security. Only the security property disables the negative cache.
#
# Seen: "known now: false" with the system property, "known now: true" with the security
# property, and "moved: true" with -Dsun.net.inetaddr.ttl=0.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > Lookup.java <<'JAVA'
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;

public class Lookup {

	public static void main(String[] args) throws Exception {
		if (args.length > 0) {
			Security.setProperty("networkaddress.cache.negative.ttl", args[0]);
		}
		write("127.0.0.1 known.example");
		System.out.print("known at first: " + isKnown("late.example"));
		String before = InetAddress.getByName("known.example").getHostAddress();
		write("127.0.0.2 known.example\n127.0.0.3 late.example");
		System.out.print(", known now: " + isKnown("late.example"));
		System.out.println(", moved: " + !before.equals(InetAddress.getByName("known.example").getHostAddress()));
	}

	private static void write(String hosts) throws Exception {
		Files.writeString(Path.of("hosts"), hosts + "\n");
	}

	private static boolean isKnown(String host) {
		try {
			InetAddress.getByName(host);
			return true;
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

}
JAVA
javac Lookup.java
java -version
options=(-Djdk.net.hosts.file=hosts -Dsun.net.inetaddr.ttl=0 -Dsun.net.inetaddr.negative.ttl=0 -cp .)
{
	echo "system property: $(java "${options[@]}" Lookup)"
	echo "security property: $(java "${options[@]}" Lookup 0)"
} | tee output

diff output - <<'EXPECTED'
system property: known at first: false, known now: false, moved: true
security property: known at first: false, known now: true, moved: true
EXPECTED
