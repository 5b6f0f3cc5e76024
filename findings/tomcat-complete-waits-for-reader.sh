#!/usr/bin/env bash
# tomcat-embed-core 11.0.27: AsyncContext.complete() does not complete a response with
# non-blocking output while data is buffered for a client that has stopped reading. The
# request stays in progress, and Spring Boot's graceful shutdown waits for such requests.
# The Servlet API cannot close the connection instead, but Tomcat's CLOSE_NOW action can.
#
# Seen: "After CLOSE_NOW: 0 in progress", and "After complete: 1 in progress".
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

cat > Complete.java <<'JAVA'
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

public class Complete {

	static volatile CompletableFuture<AsyncContext> full;

	static volatile Response current;

	public static void main(String[] args) throws Exception {
		Logger.getLogger("").setLevel(Level.OFF);
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(".");
		tomcat.setPort(0);
		tomcat.getConnector().setProperty("socket.txBufSize", "4096");
		StandardContext context = (StandardContext) tomcat.addContext("", null);
		context.getPipeline().addValve(new ValveBase(true) {

			@Override
			public void invoke(Request request, Response response) throws IOException, ServletException {
				current = response;
				getNext().invoke(request, response);
			}

		});
		Tomcat.addServlet(context, "stream", new HttpServlet() {

			@Override
			protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
				AsyncContext async = request.startAsync();
				ServletOutputStream output = response.getOutputStream();
				output.setWriteListener(new WriteListener() {

					@Override
					public void onWritePossible() throws IOException {
						while (output.isReady()) {
							output.write(new byte[1024 * 1024]);
						}
						full.complete(async);
					}

					@Override
					public void onError(Throwable failure) {
					}

				});
			}

		}).setAsyncSupported(true);
		context.addServletMappingDecoded("/", "stream");
		tomcat.start();
		for (String action : new String[] { "CLOSE_NOW", "complete" }) {
			full = new CompletableFuture<>();
			try (Socket client = new Socket(InetAddress.getLoopbackAddress(), tomcat.getConnector().getLocalPort())) {
				client.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes());
				AsyncContext async = full.get();
				Thread.sleep(3000);
				if (action.equals("complete")) {
					async.complete();
				}
				else {
					current.getCoyoteResponse().action(ActionCode.CLOSE_NOW, new IOException("Aborted"));
				}
				Thread.sleep(3000);
				System.out.println("After " + action + ": " + context.getInProgressAsyncCount() + " in progress");
			}
		}
		System.exit(0);
	}

}
JAVA
java -cp "lib/*" Complete.java 2> /dev/null | tee seen

grep -q "After complete: 1 in progress" seen
grep -q "After CLOSE_NOW: 0 in progress" seen
