#!/usr/bin/env bash
# tomcat-embed-core 11.0.27: closeServerSocketGraceful, which Spring Boot's graceful
# shutdown calls, completes the requests that Tomcat has already read. It closes the
# connections in the accept queue, and accepts one of them only to close it. Those callers
# have already sent their requests and cannot know whether they were executed.
#
# Seen: "The caller that was served: HTTP/1.1 200", and "A caller that waited: no answer"
# for each of the three queued callers.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<'POM'
<project>
	<modelVersion>4.0.0</modelVersion>
	<groupId>finding</groupId>
	<artifactId>finding</artifactId>
	<version>1</version>
	<dependencies>
		<dependency>
			<groupId>org.apache.tomcat.embed</groupId>
			<artifactId>tomcat-embed-core</artifactId>
			<version>11.0.27</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > GracefulClose.java <<'JAVA'
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;

public class GracefulClose {

	public static void main(String[] args) throws Exception {
		Logger.getLogger("").setLevel(Level.OFF);
		CountDownLatch served = new CountDownLatch(1);
		CountDownLatch closed = new CountDownLatch(1);
		Connector connector = new Connector();
		connector.setPort(0);
		// As Spring Boot does; else the port stays open
		connector.setProperty("bindOnInit", "false");
		// So that the others wait at the port for certain
		connector.setProperty("maxConnections", "1");
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(".");
		tomcat.setConnector(connector);
		Context context = tomcat.addContext("", null);
		Tomcat.addServlet(context, "slow", new HttpServlet() {

			@Override
			protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
				served.countDown();
				try {
					closed.await();
				}
				catch (InterruptedException ex) {
					throw new IOException(ex);
				}
			}

		});
		context.addServletMappingDecoded("/", "slow");
		tomcat.start();
		List<Socket> callers = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			Socket caller = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort());
			caller.setSoTimeout(10_000);
			caller.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes());
			callers.add(caller);
			served.await();
		}
		connector.getProtocolHandler().closeServerSocketGraceful();
		closed.countDown();
		System.out.println("The caller that was served: " + answer(callers.get(0)));
		for (Socket waiting : callers.subList(1, callers.size())) {
			System.out.println("A caller that waited: " + answer(waiting));
		}
		System.exit(0);
	}

	private static String answer(Socket caller) throws IOException {
		try {
			byte[] status = caller.getInputStream().readNBytes(12);
			return (status.length > 0) ? new String(status) : "no answer";
		}
		catch (java.net.SocketException ex) {
			return "no answer";
		}
	}

}
JAVA
java -cp "lib/*" GracefulClose.java 2> /dev/null | tee seen

grep -q "was served: HTTP/1.1 200" seen
[ "$(grep -c "waited: no answer" seen)" = 3 ]
