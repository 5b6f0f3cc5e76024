#!/usr/bin/env bash
# tomcat-embed-core 11.0.22: a key store that holds a certificate only as part of a private
# key entry works as a trust store for Java's own TrustManagerFactory, which trusts that
# certificate. Tomcat refuses to start with the same trust store, although the application
# can use it for outbound connections.
#
# Seen: "Java trusts 1 certificate", and "the trustAnchors parameter must be non-empty" from
# Tomcat. Tomcat starts once the certificate is also added as a trusted entry.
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
			<version>11.0.22</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib
keytool -genkeypair -alias own -keyalg EC -dname CN=localhost -keystore keys.p12 -storetype PKCS12 \
	-storepass changeit 2> /dev/null

cat > TrustStore.java <<'JAVA'
import java.io.File;
import java.security.KeyStore;
import java.util.logging.Level;
import java.util.logging.Logger;

import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;

public class TrustStore {

	public static void main(String[] args) throws Exception {
		Logger.getLogger("").setLevel(Level.OFF);
		KeyStore store = KeyStore.getInstance(new File("keys.p12"), "changeit".toCharArray());
		TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		factory.init(store);
		X509TrustManager manager = (X509TrustManager) factory.getTrustManagers()[0];
		System.out.println("Java trusts " + manager.getAcceptedIssuers().length + " certificate");
		System.out.println("Tomcat: " + start(store));
		store.setCertificateEntry("trusted", store.getCertificate("own"));
		System.out.println("Tomcat with a trusted entry: " + start(store));
	}

	private static String start(KeyStore store) throws Exception {
		SSLHostConfig host = new SSLHostConfig();
		host.setCertificateVerification("required");
		host.setTrustStore(store);
		SSLHostConfigCertificate certificate = new SSLHostConfigCertificate(host, SSLHostConfigCertificate.Type.EC);
		certificate.setCertificateKeystore(store);
		certificate.setCertificateKeystorePassword("changeit");
		certificate.setCertificateKeyAlias("own");
		host.addCertificate(certificate);
		Connector connector = new Connector();
		connector.setPort(0);
		connector.setThrowOnFailure(true);
		connector.setProperty("SSLEnabled", "true");
		connector.addSslHostConfig(host);
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(".");
		tomcat.setConnector(connector);
		try {
			tomcat.start();
			return "started";
		}
		catch (Exception ex) {
			Throwable cause = ex;
			while (cause.getCause() != null) {
				cause = cause.getCause();
			}
			return cause.getMessage();
		}
		finally {
			tomcat.stop();
		}
	}

}
JAVA
javac -cp 'lib/*' TrustStore.java
java -cp 'lib/*:.' TrustStore | tee output

diff output - <<'EXPECTED'
Java trusts 1 certificate
Tomcat: the trustAnchors parameter must be non-empty
Tomcat with a trusted entry: started
EXPECTED
