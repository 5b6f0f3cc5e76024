#!/usr/bin/env bash
# tomcat-embed-websocket 11.0.27: sendBinary rewinds a ByteBuffer to its first byte,
# regardless of its earlier position. Sending the same buffer to a second session therefore
# also sends the bytes before that position.
#
# Seen: when "headerbody" is sent twice from position 6, "body" arrives first, and then
# "headerbody".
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
			<artifactId>tomcat-embed-websocket</artifactId>
			<version>11.0.27</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Twice.java <<'JAVA'
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;

import jakarta.websocket.ClientEndpointConfig;
import jakarta.websocket.ContainerProvider;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.OnMessage;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerEndpoint;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.websocket.server.WsSci;

public class Twice {

	static final CountDownLatch MESSAGES = new CountDownLatch(2);

	@ServerEndpoint("/messages")
	public static class Server {

		@OnMessage
		public void onMessage(ByteBuffer message) {
			System.out.println("received: " + StandardCharsets.US_ASCII.decode(message));
			MESSAGES.countDown();
		}

	}

	static class Client extends Endpoint {

		@Override
		public void onOpen(Session session, EndpointConfig config) {
		}

	}

	public static void main(String[] args) throws Exception {
		Logger.getLogger("org.apache").setLevel(Level.WARNING);
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir("tomcat");
		tomcat.setPort(0);
		tomcat.getConnector();
		Context context = tomcat.addContext("", null);
		context.addServletContainerInitializer(new WsSci(), Set.of(Server.class));
		Tomcat.addServlet(context, "default", "org.apache.catalina.servlets.DefaultServlet");
		context.addServletMappingDecoded("/", "default");
		tomcat.start();
		URI uri = URI.create("ws://localhost:" + tomcat.getConnector().getLocalPort() + "/messages");
		try (Session session = ContainerProvider.getWebSocketContainer()
			.connectToServer(new Client(), ClientEndpointConfig.Builder.create().build(), uri)) {
			ByteBuffer message = ByteBuffer.wrap("headerbody".getBytes(StandardCharsets.US_ASCII)).position(6);
			session.getBasicRemote().sendBinary(message);
			System.out.println("position: " + message.position());
			session.getBasicRemote().sendBinary(message);
			MESSAGES.await();
		}
		tomcat.stop();
		System.exit(0);
	}

}
JAVA
javac -cp 'lib/*' Twice.java
java -cp 'lib/*:.' Twice | sort | tee output

diff output - <<'EXPECTED'
position: 0
received: body
received: headerbody
EXPECTED
