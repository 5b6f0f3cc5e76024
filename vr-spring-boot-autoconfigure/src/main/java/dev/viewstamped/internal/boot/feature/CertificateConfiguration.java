package dev.viewstamped.internal.boot.feature;

import java.time.Instant;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.config.OwnCertificates;
import dev.viewstamped.internal.boot.config.WebStack;
import dev.viewstamped.internal.feature.certificate.CertificateWatch;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of the warnings about certificates that expire.
 */
@Configuration(proxyBeanMethods = false)
public final class CertificateConfiguration {

	@Bean
	@Order(10)
	BuiltInFeature vrCertificateExtension(VrProperties properties, ObjectProvider<SslBundles> sslBundles,
			ApplicationContext context) {
		return (group) -> new CertificateWatch(
				new OwnCertificates(properties.transport().sslBundle(),
						group.hasReplica() && WebStack.acceptsConnections(context), context.getEnvironment(),
						sslBundles.getIfAvailable()),
				() -> Instant.ofEpochSecond(0, group.time().wallClockNanos()), group.threads());
	}

	@Bean
	MeterContributor vrCertificateMeters(ReplicaGroup group) {
		return (meters) -> group.extension(CertificateWatch.class)
			.filter(CertificateWatch::hasCertificate)
			.ifPresent((watch) -> meters.in("seconds")
				.gauge("vr.certificate.expiry", "Time until the first certificate of this instance expires", watch,
						(it) -> it.remaining().toSeconds()));
	}

}
